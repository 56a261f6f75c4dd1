package lnhub.protocol.transactions;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;

/**
 * The 2-of-2 output that a channel's commitments and closing transactions spend (BOLT 3, "Funding Transaction Output").
 *
 * @param localKey our funding_pubkey
 * @param remoteKey the peer's
 */
public record FundingOutput(OutPoint outPoint, long capacitySat, PublicKey localKey, PublicKey remoteKey) {
    public Bytes scriptPubkey() {
        return FundingScript.scriptPubkey(localKey, remoteKey);
    }
}
