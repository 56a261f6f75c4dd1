package lnhub.actors.invoice;

import java.util.List;
import java.util.Optional;

/**
 * An invoice as its owner sees it.
 *
 * @param revision 1, and more with each change of its status, or of what is held
 * @param paidMsat what came, less what was given back or lost
 * @param settledAtMs milliseconds since the epoch
 * @param htlcs that pay it, or did before they were given back
 */
public record InvoiceView(StoredInvoice invoice, long revision, InvoiceStatus status, long paidMsat,
        Optional<Long> settledAtMs, List<PayingHtlc> htlcs) {

    /** Of whose HTLCs nothing is known. */
    public InvoiceView(StoredInvoice invoice, long revision, InvoiceStatus status, long paidMsat,
            Optional<Long> settledAtMs) {
        this(invoice, revision, status, paidMsat, settledAtMs, List.of());
    }

    /** Whether it is still open, and too old to be paid. */
    public boolean isOverdue(long nowMs) {
        return status == InvoiceStatus.OPEN && invoice.isExpired(nowMs);
    }

    /** An overdue invoice counts as cancelled, as in lnd. */
    public InvoiceView asOf(long nowMs) {
        return isOverdue(nowMs) ? new InvoiceView(invoice, revision, InvoiceStatus.CANCELED, paidMsat, settledAtMs,
                htlcs) : this;
    }

    /** Whether its HTLCs have the preimage, and not all of them are final. */
    public boolean isPendingSettle() {
        return status == InvoiceStatus.ACCEPTED && invoice.preimage().isPresent();
    }

    /** Whether some of its HTLCs were collected, while others are not final or were lost. */
    public boolean isPartlyCollected() {
        return status != InvoiceStatus.SETTLED
                && htlcs.stream().anyMatch(htlc -> htlc.status() == InvoiceStatus.SETTLED);
    }

    /** One that nobody has to decide on. */
    public InvoiceView(StoredInvoice invoice, long paidMsat, Optional<Long> settledAtMs) {
        this(invoice, settledAtMs.isPresent() ? 2 : 1,
                settledAtMs.isPresent() ? InvoiceStatus.SETTLED : InvoiceStatus.OPEN, paidMsat, settledAtMs);
    }
}
