package lnhub.protocol.signer;

import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.Basepoints;

/** All that a channel's decisions get of its signer: our public keys, and whether it would sign what they plan. */
public interface ChannelPublicKeys {

    /** Our funding_pubkey. */
    PublicKey fundingKey();

    Basepoints basepoints();

    /** The per-commitment point of one of our commitments. @param number counts up from 0 */
    PublicKey commitmentPoint(long number);

    /** Why the signer does not approve. Only a validating signer ever objects. */
    default Optional<String> objection(SignerRequest.Approval request) {
        return Optional.empty();
    }
}
