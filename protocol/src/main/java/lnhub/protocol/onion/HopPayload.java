package lnhub.protocol.onion;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * What the sender tells one hop (BOLT 4, "payload format"). A payload of a blinded path comes to one of these when
 * its data has been decrypted.
 */
public sealed interface HopPayload {

    /**
     * To a hop between.
     *
     * @param shortChannelId the channel to forward on, or another one with the same peer
     * @param amountToForwardMsat what the outgoing HTLC must carry
     * @param outgoingCltv block height (unsigned 32-bit)
     */
    record Forward(ShortChannelId shortChannelId, long amountToForwardMsat, long outgoingCltv) implements HopPayload {
        public Forward {
            checkAmount(amountToForwardMsat);
            checkCltv(outgoingCltv);
        }

        /** The same with another amount. */
        public Forward carrying(long amountMsat) {
            return new Forward(shortChannelId, amountMsat, outgoingCltv);
        }
    }

    /**
     * To the recipient.
     *
     * @param amountMsat what this HTLC must carry at least
     * @param outgoingCltv block height (unsigned 32-bit)
     * @param paymentSecret from the invoice
     * @param totalMsat what all parts of the payment together carry; {@code amountMsat} without a payment secret
     * @param custom records of applications, by their types, all from {@link #FIRST_CUSTOM} on
     */
    record Final(
            long amountMsat,
            long outgoingCltv,
            Optional<Bytes32> paymentSecret,
            long totalMsat,
            Optional<Bytes> paymentMetadata,
            Map<Long, Bytes> custom) implements HopPayload {
        /** Types below mean something about the HTLC (BOLT 1, "Type-Length-Value Format"). Unsigned. */
        public static final long FIRST_CUSTOM = 65_536;
        /** The preimage of a spontaneous payment, "keysend": in no BOLT, but widely used. */
        public static final long KEYSEND_PREIMAGE = 5_482_373_484L;

        public Final {
            custom = Collections.unmodifiableMap(new TreeMap<>(custom));
            checkAmount(amountMsat);
            checkAmount(totalMsat);
            checkCltv(outgoingCltv);
            if (paymentSecret.isEmpty() && totalMsat != amountMsat) {
                throw new IllegalArgumentException("total_msat travels only with a payment secret");
            }
        }

        public Final(long amountMsat, long outgoingCltv, Optional<Bytes32> paymentSecret, long totalMsat,
                Optional<Bytes> paymentMetadata, Optional<Bytes32> keysendPreimage) {
            this(amountMsat, outgoingCltv, paymentSecret, totalMsat, paymentMetadata,
                    keysendPreimage.map(preimage -> Map.of(KEYSEND_PREIMAGE, preimage.toBytes())).orElse(Map.of()));
        }

        public Optional<Bytes32> keysendPreimage() {
            return Optional.ofNullable(custom.get(KEYSEND_PREIMAGE)).filter(value -> value.length() == Bytes32.SIZE)
                    .map(value -> Bytes32.wrap(value.toArray()));
        }

        /** Without what proves or claims a payment. */
        @Override
        public String toString() {
            return "Final(amountMsat=" + amountMsat + ", outgoingCltv=" + outgoingCltv + ", totalMsat=" + totalMsat
                    + ", keysend=" + keysendPreimage().isPresent() + ")";
        }
    }

    /** The TLV stream without length prefix. */
    default Bytes encode() {
        return HopPayloadCodec.encode(this);
    }

    /**
     * @param payload the TLV stream without length prefix
     * @param last whether the onion ends here ({@link PeeledOnion#last})
     */
    static PayloadResult decode(Bytes payload, boolean last) {
        return HopPayloadCodec.decode(payload, last);
    }

    /** What applications have put into a payload, whoever it is for. @param payload as for {@link #decode} */
    static Map<Long, Bytes> custom(Bytes payload) {
        return HopPayloadCodec.custom(payload);
    }

    private static void checkAmount(long amountMsat) {
        if (amountMsat < 0) {
            throw new IllegalArgumentException("amount below zero: " + amountMsat);
        }
    }

    private static void checkCltv(long outgoingCltv) {
        if (outgoingCltv >>> 32 != 0) {
            throw new IllegalArgumentException("outgoing_cltv_value has 32 bits, got " + outgoingCltv);
        }
    }
}
