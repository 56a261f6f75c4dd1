package lnhub.actors.payment;

import java.util.List;
import java.util.Optional;
import lnhub.actors.invoice.InvoiceEvent;
import lnhub.actors.invoice.InvoiceState;
import lnhub.actors.invoice.InvoiceView;

/** What an invoice's or a payment's entity would show, from its events alone. */
public final class Replay {
    private Replay() {
    }

    /** Empty when no invoice was made for that payment hash. */
    public static Optional<InvoiceView> invoice(List<InvoiceEvent> events) {
        InvoiceState state = InvoiceState.UNKNOWN;
        for (InvoiceEvent event : events) {
            state = state.apply(event);
        }
        return state.view();
    }

    /** Empty when no payment was begun. */
    public static Optional<PaymentView> payment(List<PaymentEvent> events) {
        PaymentState state = PaymentState.NONE;
        for (PaymentEvent event : events) {
            state = state.apply(event);
        }
        return state.view(events.size());
    }
}
