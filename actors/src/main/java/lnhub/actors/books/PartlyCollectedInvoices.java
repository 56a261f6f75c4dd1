package lnhub.actors.books;

import java.util.concurrent.CompletionStage;
import lnhub.actors.Questions;
import lnhub.actors.entity.OperatorList;
import lnhub.actors.invoice.InvoiceView;

/**
 * Books the collected HTLCs of an invoice that is not settled, as it is listed. The books look only for settled
 * invoices, and one with a part on chain is settled days later, or never.
 */
public record PartlyCollectedInvoices(OperatorList<InvoiceView> list, PaymentBookings bookings, Questions blocking)
        implements OperatorList<InvoiceView> {

    @Override
    public CompletionStage<?> put(InvoiceView view) {
        CompletionStage<?> listed = list.put(view);
        return !view.isPartlyCollected() ? listed : listed.thenCompose(_ -> blocking.ask(() -> {
            bookings.bookInvoice(view.invoice().paymentHash());
            return view;
        }));
    }
}
