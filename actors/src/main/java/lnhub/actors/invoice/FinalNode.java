package lnhub.actors.invoice;

import java.util.Optional;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;

/** What a final node must refuse (BOLT 4, "Failure Messages" and "Basic Multi-Part Payments"). */
final class FinalNode {
    static final int LEAST_BLOCKS = ChannelPolicy.LEAST_FINAL_BLOCKS;
    /** Payers do not know of the last blocks now and then. */
    private static final int BLOCKS_BEHIND = 4;
    /** What an invoice asks for at least. */
    static final int LEAST_ASKED = LEAST_BLOCKS + BLOCKS_BEHIND;

    /** Strangers could fill the disk for less. */
    private static final long LEAST_KEYSEND_MSAT = 1_000;

    private FinalNode() {
    }

    /**
     * What the node before us did wrong. Checked before anything else and whether we know the payment hash or not, so
     * that the answer says nothing about that, and blames neither the payer nor us.
     */
    static Optional<FailureMessage> tampered(Effect.Deliver delivery) {
        HopPayload.Final payload = delivery.payload();
        if (delivery.cltvExpiry() < payload.outgoingCltv()) {
            return Optional.of(new FailureMessage.FinalIncorrectCltvExpiry(delivery.cltvExpiry()));
        }
        if (delivery.amountMsat() < payload.amountMsat()) {
            return Optional.of(new FailureMessage.FinalIncorrectHtlcAmount(delivery.amountMsat()));
        }
        return Optional.empty();
    }

    /** All that is wrong with the payment itself has one code, or payers could probe for what is right. */
    static FailureMessage unknownDetails(Effect.Deliver delivery, int blockHeight) {
        return new FailureMessage.IncorrectOrUnknownPaymentDetails(delivery.amountMsat(), blockHeight);
    }

    /** Whether it brings the preimage itself, and enough to be worth a record. */
    static boolean isKeysend(Effect.Deliver delivery) {
        HopPayload.Final payload = delivery.payload();
        return payload.keysendPreimage().filter(preimage ->
                Hashes.sha256(preimage.unsafeArray()).equals(delivery.paymentHash())).isPresent()
                && payload.totalMsat() <= delivery.amountMsat() && delivery.amountMsat() >= LEAST_KEYSEND_MSAT;
    }

    /** Whether it pays all of an invoice that has not expired. */
    static boolean paysAtOnce(StoredInvoice invoice, HopPayload.Final payload, long nowMs) {
        return !mismatches(invoice, payload) && payload.amountMsat() >= payload.totalMsat()
                && !invoice.isExpired(nowMs);
    }

    /** Whether the HTLC never could pay this invoice, whenever it is looked at. */
    static boolean mismatches(StoredInvoice invoice, HopPayload.Final payload) {
        boolean secret = payload.paymentSecret().map(invoice::hasSecret).orElse(false);
        // "Amount paid" is total_msat: what this HTLC brings may be a part of it.
        return !secret || isWrong(invoice, payload.totalMsat());
    }

    private static boolean isWrong(StoredInvoice invoice, long totalMsat) {
        if (invoice.amountMsat().isEmpty()) {
            return totalMsat <= 0;
        }
        long expected = invoice.amountMsat().getAsLong();
        return totalMsat < expected || totalMsat - expected > expected;
    }

    /**
     * Whether it is too late: for the invoice, or to claim the HTLC on chain if its channel must be closed. What the
     * invoice asks for is more than that; a payer who does not know of the last blocks falls short of it.
     */
    static boolean isLate(StoredInvoice invoice, Effect.Deliver delivery, int blockHeight, long nowMs) {
        // Parts wait for free: whoever brings fewer blocks than were asked for could wait until a peer is away, and its
        // channel would have to be closed for them.
        int asked = Math.max(LEAST_BLOCKS, invoice.minFinalCltvExpiryDelta() - BLOCKS_BEHIND);
        return invoice.isExpired(nowMs) || delivery.cltvExpiry() < (long) blockHeight + asked;
    }

    /** Whether too few blocks are left to claim the HTLC on chain. */
    static boolean isTooShort(Effect.Deliver delivery, int blockHeight) {
        return isTooShort(delivery.cltvExpiry(), blockHeight);
    }

    static boolean isTooShort(long cltvExpiry, int blockHeight) {
        return cltvExpiry < (long) blockHeight + LEAST_BLOCKS;
    }
}
