package lnhub.protocol.blinding;

import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.PeeledOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;

/** What the payload of an HTLC in a blinded path comes to (BOLT 4, "payload format"). */
public sealed interface BlindedPayload {
    /**
     * For a node between.
     *
     * @param roundingMsat 1 where the fee is not paid in full, because BOLT 4 rounds the amount up
     */
    record Forward(RecipientData.NextNode next, long amountMsat, long outgoingCltv, PublicKey nextPathKey,
            long roundingMsat) implements BlindedPayload {
    }

    /** For the payee. @param pathId what it has put into the path for itself */
    record Final(long amountMsat, long outgoingCltv, long totalMsat, Bytes pathId) implements BlindedPayload {
    }

    /**
     * Empty for whatever is wrong: the payer must not learn what it is.
     *
     * @param pathKey of the update_add_htlc
     */
    static Optional<BlindedPayload> read(PeeledOnion onion, long amountMsat, long cltvExpiry,
            Optional<PublicKey> pathKey, Unblinder key) {
        try {
            return BlindedPayloadCodec.read(onion, amountMsat, cltvExpiry, pathKey, key);
        } catch (MalformedMessage unusable) {
            return Optional.empty();
        }
    }
}
