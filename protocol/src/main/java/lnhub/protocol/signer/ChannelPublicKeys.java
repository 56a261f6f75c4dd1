package lnhub.protocol.signer;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.Basepoints;

/** Our public keys in one channel: all that its decisions get of its signer. */
public interface ChannelPublicKeys {

    /** Our funding_pubkey. */
    PublicKey fundingKey();

    Basepoints basepoints();

    /** The per-commitment point of one of our commitments. @param number counts up from 0 */
    PublicKey commitmentPoint(long number);
}
