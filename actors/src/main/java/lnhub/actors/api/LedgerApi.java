package lnhub.actors.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * The node's own payments and invoices, by pages. Both are numbered in the order in which they began, and a page is in
 * that order whichever way one goes through them.
 */
public interface LedgerApi {
    /** A page of payments with many attempts may have less: whoever goes on from its last number misses nothing. */
    int MAX_PAGE = 5_000;

    /** @param incomplete whether those that did not succeed are wanted, too @param count whether to count all */
    CompletionStage<PaymentPage> payments(Pages pages, boolean incomplete, boolean count);

    /** @param pending whether only those are wanted that can still be paid */
    CompletionStage<List<Invoice>> invoices(Pages pages, boolean pending);

    /** Those that were paid, in that order. @param after the last known one's number in it @param limit as for pages */
    CompletionStage<List<Invoice>> settledInvoices(long after, int limit);

    /** The last number in that order; 0 if none was paid. */
    CompletionStage<Long> lastSettleIndex();

    /** The invoice with this payment secret, which lnd calls its address; refuses with NOT_FOUND. */
    CompletionStage<Invoice> invoiceAt(Bytes32 address);

    /**
     * Takes a payment off the list. It is never paid again all the same. Refuses with NOT_FOUND, and with
     * FAILED_PRECONDITION while it is under way.
     *
     * @param onlyFailedAttempts whether it stays, without those
     */
    CompletionStage<Void> deletePayment(Bytes32 paymentHash, boolean onlyFailedAttempts);

    /** The same of all that are not under way. @return how many are gone; none when only attempts were to go */
    CompletionStage<Integer> deletePayments(boolean onlyFailed, boolean onlyFailedAttempts);

    /**
     * @param offset    the page is of what comes after this number, or before it; 0 for the first page
     * @param backwards whether pages go from the newest to the oldest
     * @param from      inclusive
     * @param to        exclusive
     * @param limit     1 to {@link #MAX_PAGE}
     */
    record Pages(long offset, boolean backwards, Optional<Instant> from, Optional<Instant> to, int limit) {
    }

    /**
     * An HTLC that pays an invoice, did, or was given back. Of older ones only amount and end are known.
     *
     * @param channel      as it was called when it came, 0: not known
     * @param totalMsat    of its payment, with the other parts
     * @param state        ACCEPTED, SETTLED or CANCELED
     * @param acceptHeight of the best block then, 0: not known
     * @param records      for applications, by type
     */
    record InvoiceHtlc(ShortChannelId channel, long id, long amountMsat, long totalMsat, InvoiceState state,
            int acceptHeight, Instant accepted, Optional<Instant> ended, long cltvExpiry, Map<Long, Bytes> records) {
    }

    /** @param total how many there are in all, if that was asked */
    record PaymentPage(List<Payment> payments, OptionalLong total) {
    }
}
