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
import lnhub.actors.services.UpdateStream;
import lnhub.protocol.units.Bytes32;

/** Follows one invoice. What the news of it have lost on their way is found by asking now and then. */
final class InvoiceStream {
    private static final Duration ASK_AGAIN = Duration.ofSeconds(30);

    private final ApiServices services;
    private final Function<Bytes32, CompletionStage<ListedInvoice>> lookup;
    private final Bytes32 paymentHash;
    private final UpdateStream<ListedInvoice> updates;
    private Optional<InvoiceStatus> told = Optional.empty();

    InvoiceStream(ApiServices services, Function<Bytes32, CompletionStage<ListedInvoice>> lookup,
            Bytes32 paymentHash, Updates<ListedInvoice> updates) {
        this.services = services;
        this.lookup = lookup;
        this.paymentHash = paymentHash;
        this.updates = new UpdateStream<>(updates);
    }

    Subscription start() {
        updates.listen(services.news().invoices(), invoice -> {
            if (invoice.view().invoice().paymentHash().equals(paymentHash)) {
                next(invoice);
            }
        });
        ask();
        return updates;
    }

    private synchronized void ask() {
        if (!updates.hasEnded()) {
            lookup.apply(paymentHash).whenComplete((invoice, failure) -> {
                if (failure == null) {
                    next(invoice);
                } else {
                    failed(failure);
                }
            });
            services.after(ASK_AGAIN, this::ask);
        }
    }

    private synchronized void next(ListedInvoice invoice) {
        InvoiceStatus status = invoice.view().status();
        // States only go on: an answer from before the news may come after them.
        if (told.filter(before -> before.compareTo(status) >= 0).isPresent()) {
            return;
        }
        // As lnd: clients take a change to ACCEPTED for a payment that waits for their preimage.
        if (told.isPresent() && status == InvoiceStatus.ACCEPTED && invoice.view().invoice().preimage().isPresent()) {
            return;
        }
        told = Optional.of(status);
        updates.next(invoice);
        if (status == InvoiceStatus.SETTLED || status == InvoiceStatus.CANCELED) {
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
        if (told.isEmpty() && !mayCome) {
            updates.failed(failure);
        }
    }
}
