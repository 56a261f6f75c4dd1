package lnhub.protocol.wire;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/**
 * Proposes a splice (BOLT 2, "The splice_init Message").
 *
 * @param contributionSat what the sender adds to its balance; negative for a splice-out
 */
public record SpliceInit(Bytes32 channelId, long contributionSat, int feeratePerKw, long lockTime,
        PublicKey fundingKey, TlvStream tlvs) implements SpliceMessage {
    public static final int TYPE = 80;

    @Override
    public int type() {
        return TYPE;
    }
}
