package lnhub.actors.rpc;

import java.time.Duration;
import java.util.Optional;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Invoice;
import lnhub.actors.api.InvoiceState;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.units.Bytes32;

/** Follows one invoice. What the news of it have lost on their way is found by asking now and then. */
final class InvoiceStream {
    private static final Duration ASK_AGAIN = Duration.ofSeconds(30);

    private final ApiServices services;
    private final Bytes32 paymentHash;
    private final Updates<Invoice> updates;
    private Runnable unlisten = () -> { };
    private Optional<InvoiceState> told = Optional.empty();
    private boolean over;

    private InvoiceStream(ApiServices services, Bytes32 paymentHash, Updates<Invoice> updates) {
        this.services = services;
        this.paymentHash = paymentHash;
        this.updates = updates;
    }

    static Subscription start(ApiServices services, Bytes32 paymentHash, Updates<Invoice> updates) {
        InvoiceStream stream = new InvoiceStream(services, paymentHash, updates);
        stream.listen();
        stream.ask();
        return stream::end;
    }

    private synchronized void listen() {
        unlisten = services.news().invoices().listen(invoice -> {
            if (invoice.paymentHash().equals(paymentHash)) {
                next(invoice);
            }
        });
    }

    private synchronized void ask() {
        if (!over) {
            services.invoices().lookup(paymentHash).whenComplete((invoice, failure) -> {
                if (failure == null) {
                    next(invoice);
                } else {
                    failed(failure);
                }
            });
            services.system().scheduler().scheduleOnce(ASK_AGAIN, this::ask, services.system().executionContext());
        }
    }

    private synchronized void next(Invoice invoice) {
        // States only go on: an answer from before the news may come after them.
        if (over || told.filter(before -> before.compareTo(invoice.state()) >= 0).isPresent()) {
            return;
        }
        // As lnd: clients take a change to ACCEPTED for a payment that waits for their preimage.
        if (told.isPresent() && invoice.state() == InvoiceState.ACCEPTED && invoice.preimage().isPresent()) {
            return;
        }
        told = Optional.of(invoice.state());
        updates.next(invoice);
        if (invoice.state() == InvoiceState.SETTLED || invoice.state() == InvoiceState.CANCELED) {
            end();
            updates.completed();
        }
    }

    /**
     * One that is not there may come: programs follow the invoice of a swap before they make it. And of one that was
     * there it was only not possible to ask.
     */
    private synchronized void failed(Throwable failure) {
        boolean mayCome = StageFailure.cause(failure) instanceof Refused refused
                && refused.code() == Refused.Code.NOT_FOUND;
        if (!over && told.isEmpty() && !mayCome) {
            end();
            updates.failed(failure);
        }
    }

    private synchronized void end() {
        over = true;
        unlisten.run();
    }
}
