package lnhub.actors.invoice;

import java.util.List;
import java.util.Optional;

/**
 * An invoice as its owner sees it.
 *
 * @param revision 1, and more with each change of its status, or of what is held
 * @param paidMsat what came; 0 while it is open, and when it was given back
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

    /** One that nobody has to decide on. */
    public InvoiceView(StoredInvoice invoice, long paidMsat, Optional<Long> settledAtMs) {
        this(invoice, settledAtMs.isPresent() ? 2 : 1,
                settledAtMs.isPresent() ? InvoiceStatus.SETTLED : InvoiceStatus.OPEN, paidMsat, settledAtMs);
    }
}
