package lnhub.actors.payment;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import lnhub.protocol.blinding.BlindedTail;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * A payment that the operator wants made.
 *
 * @param requestId random, from whoever asks: the same order asked twice is one payment
 * @param amountMsat what the destination gets
 * @param minFinalCltvExpiryDelta blocks
 * @param paymentMetadata of the invoice, sent with the HTLC
 * @param paymentRequest the invoice, if there was one
 * @param records for applications of the payee, by type
 * @param blindedTails if there are any, each route ends with one: its last hop stands for all of that
 */
public record PaymentOrder(Bytes32 requestId, Bytes32 paymentHash, PublicKey destination, long amountMsat,
        int minFinalCltvExpiryDelta, Optional<Bytes32> paymentSecret, Optional<Bytes> paymentMetadata,
        List<RoutingHint> hints, Optional<String> paymentRequest, Limits limits, Map<Long, Bytes> records,
        List<BlindedTail> blindedTails) {
    static final int MAX_FINAL_DELTA = 2016;
    static final int MAX_HINTS = 20;
    public static final int MAX_PARTS = 50;

    /**
     * How far the payment may go.
     *
     * @param maxFeeMsat of all parts together
     * @param maxCltvExpiryDelta blocks from now until the first HTLC expires
     * @param timeoutMs from the start; no attempt is begun after it
     * @param outgoingChannels these carry it; empty: any
     * @param maxParts into how many it may be split (BOLT 4, "Basic Multi-Part Payments")
     * @param lastHop over a channel with whom a payment to ourselves comes back; empty: with anybody
     * @param maxPartMsat the most that one part may bring
     */
    public record Limits(long maxFeeMsat, int maxCltvExpiryDelta, long timeoutMs,
            List<ShortChannelId> outgoingChannels, int maxParts, Optional<PublicKey> lastHop, long maxPartMsat) {
        /** max_htlc_cltv: no node forwards what expires later (BOLT 4, "max_htlc_cltv Selection"). */
        public static final int MAX_CLTV_EXPIRY_DELTA = 2016;

        public Limits {
            outgoingChannels = List.copyOf(outgoingChannels);
            check(maxFeeMsat >= 0, "the fee limit is not negative, got " + maxFeeMsat);
            check(maxCltvExpiryDelta > 0 && maxCltvExpiryDelta <= MAX_CLTV_EXPIRY_DELTA,
                    "the expiry limit is 1 to " + MAX_CLTV_EXPIRY_DELTA + " blocks, got " + maxCltvExpiryDelta);
            check(timeoutMs > 0, "the timeout is positive, got " + timeoutMs + " ms");
            check(maxParts > 0 && maxParts <= MAX_PARTS, "there are 1 to " + MAX_PARTS + " parts, got " + maxParts);
            check(maxPartMsat > 0, "the largest part is positive, got " + maxPartMsat + " msat");
        }

        /** In one part. */
        public Limits(long maxFeeMsat, int maxCltvExpiryDelta, long timeoutMs, List<ShortChannelId> outgoingChannels) {
            this(maxFeeMsat, maxCltvExpiryDelta, timeoutMs, outgoingChannels, 1, Optional.empty(), Long.MAX_VALUE);
        }

        public Limits withParts(int parts, long partMsat) {
            return new Limits(maxFeeMsat, maxCltvExpiryDelta, timeoutMs, outgoingChannels, parts, lastHop, partMsat);
        }
    }

    public PaymentOrder {
        hints = List.copyOf(hints);
        blindedTails = List.copyOf(blindedTails);
        records = Collections.unmodifiableMap(new TreeMap<>(records));
        check(records.keySet().stream().allMatch(type ->
                Long.compareUnsigned(type, HopPayload.Final.FIRST_CUSTOM) >= 0),
                "types of custom records begin with " + HopPayload.Final.FIRST_CUSTOM);
        check(amountMsat > 0 && amountMsat <= Invoice.MAX_AMOUNT_MSAT,
                "the amount is 1 msat to 21 million bitcoin, got " + amountMsat + " msat");
        check(minFinalCltvExpiryDelta >= 0 && minFinalCltvExpiryDelta <= MAX_FINAL_DELTA,
                "min_final_cltv_expiry_delta is 0 to " + MAX_FINAL_DELTA + ", got " + minFinalCltvExpiryDelta);
        check(hints.size() <= MAX_HINTS, "at most " + MAX_HINTS + " routing hints, got " + hints.size());
    }

    /** Without blinded paths. */
    public PaymentOrder(Bytes32 requestId, Bytes32 paymentHash, PublicKey destination, long amountMsat,
            int minFinalCltvExpiryDelta, Optional<Bytes32> paymentSecret, Optional<Bytes> paymentMetadata,
            List<RoutingHint> hints, Optional<String> paymentRequest, Limits limits, Map<Long, Bytes> records) {
        this(requestId, paymentHash, destination, amountMsat, minFinalCltvExpiryDelta, paymentSecret, paymentMetadata,
                hints, paymentRequest, limits, records, List.of());
    }

    /** The blinded path that a route's last hop stands for: the number of its channel is the index. */
    Optional<BlindedTail> tailOf(List<RouteHop> route) {
        return blindedTails.isEmpty() ? Optional.empty()
                : Optional.of(blindedTails.get((int) route.getLast().shortChannelId().value()));
    }

    /** Without records. */
    public PaymentOrder(Bytes32 requestId, Bytes32 paymentHash, PublicKey destination, long amountMsat,
            int minFinalCltvExpiryDelta, Optional<Bytes32> paymentSecret, Optional<Bytes> paymentMetadata,
            List<RoutingHint> hints, Optional<String> paymentRequest, Limits limits) {
        this(requestId, paymentHash, destination, amountMsat, minFinalCltvExpiryDelta, paymentSecret, paymentMetadata,
                hints, paymentRequest, limits, Map.of());
    }

    /**
     * Pays an invoice.
     *
     * @param text the invoice as it was given to us
     * @param amountMsat only for an invoice without an amount, else 0
     * @param nowSeconds since the epoch
     * @throws IllegalArgumentException says why the invoice cannot be paid so
     */
    public static PaymentOrder of(Bytes32 requestId, Invoice invoice, String text, long amountMsat, Limits limits,
            long nowSeconds) {
        check(nowSeconds < invoice.expiresAt(), "the invoice expired at " + invoice.expiresAt()
                + " (seconds since the epoch)");
        check(invoice.amountMsat().isPresent() || amountMsat > 0, "the invoice has no amount, so one must be given");
        check(invoice.amountMsat().isEmpty() || amountMsat == 0 || amountMsat == invoice.amountMsat().getAsLong(),
                "the invoice is for " + invoice.amountMsat() + " msat, so no other amount can be given");
        check(invoice.minFinalCltvExpiryDelta() <= MAX_FINAL_DELTA,
                "the invoice asks for a min_final_cltv_expiry_delta of " + invoice.minFinalCltvExpiryDelta());
        // Hints are advice from a stranger: as many as are any use.
        List<RoutingHint> hints = invoice.routingHints().stream().limit(MAX_HINTS).toList();
        return new PaymentOrder(requestId, invoice.paymentHash(), invoice.payee(),
                invoice.amountMsat().orElse(amountMsat), (int) invoice.minFinalCltvExpiryDelta(),
                Optional.of(invoice.paymentSecret()), invoice.paymentMetadata(), hints,
                Optional.of(text), limits);
    }

    /** Without the payment secret. */
    @Override
    public String toString() {
        return "PaymentOrder(" + paymentHash + ", " + amountMsat + " msat to " + destination + ")";
    }

    private static void check(boolean allowed, String message) {
        if (!allowed) {
            throw new IllegalArgumentException(message);
        }
    }
}
