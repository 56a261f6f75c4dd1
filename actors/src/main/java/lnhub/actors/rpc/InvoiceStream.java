package lnhub.actors.rpc;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.units.Bytes32;

/** Follows one invoice. What the news of it have lost on their way is found by asking now and then. */
final class InvoiceStream {
    private static final Duration ASK_AGAIN = Duration.ofSeconds(30);

    private final ApiServices services;
    private final Function<Bytes32, CompletionStage<ListedInvoice>> lookup;
    private final Bytes32 paymentHash;
    private final Updates<ListedInvoice> updates;
    private Runnable unlisten = () -> { };
    private Optional<InvoiceStatus> told = Optional.empty();
    private boolean over;

    private InvoiceStream(ApiServices services, Function<Bytes32, CompletionStage<ListedInvoice>> lookup,
            Bytes32 paymentHash, Updates<ListedInvoice> updates) {
        this.services = services;
        this.lookup = lookup;
        this.paymentHash = paymentHash;
        this.updates = updates;
    }

    static Subscription start(ApiServices services, Function<Bytes32, CompletionStage<ListedInvoice>> lookup,
            Bytes32 paymentHash, Updates<ListedInvoice> updates) {
        InvoiceStream stream = new InvoiceStream(services, lookup, paymentHash, updates);
        stream.listen();
        stream.ask();
        return stream::end;
    }

    private synchronized void listen() {
        unlisten = services.news().invoices().listen(invoice -> {
            if (invoice.view().invoice().paymentHash().equals(paymentHash)) {
                next(invoice);
            }
        });
    }

    private synchronized void ask() {
        if (!over) {
            lookup.apply(paymentHash).whenComplete((invoice, failure) -> {
                if (failure == null) {
                    next(invoice);
                } else {
                    failed(failure);
                }
            });
            services.system().scheduler().scheduleOnce(ASK_AGAIN, this::ask, services.system().executionContext());
        }
    }

    private synchronized void next(ListedInvoice invoice) {
        InvoiceStatus status = invoice.view().status();
        // States only go on: an answer from before the news may come after them.
        if (over || told.filter(before -> before.compareTo(status) >= 0).isPresent()) {
            return;
        }
        // As lnd: clients take a change to ACCEPTED for a payment that waits for their preimage.
        if (told.isPresent() && status == InvoiceStatus.ACCEPTED && invoice.view().invoice().preimage().isPresent()) {
            return;
        }
        told = Optional.of(status);
        updates.next(invoice);
        if (status == InvoiceStatus.SETTLED || status == InvoiceStatus.CANCELED) {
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
