package lnhub.actors.ledger;

import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import lnhub.actors.BriefFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.news.Feed;
import lnhub.actors.services.Refusals;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's invoices with their numbers in the ledger. Refusals use lnd's words, by which its clients know what to do.
 *
 * @param blockHeight that the chain may have reached
 */
public record NodeInvoices(Invoices invoices, LedgerList<InvoiceView> list, Clock clock, IntSupplier blockHeight) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeInvoices.class);
    private static final long LIST_AGAIN_SECONDS = 5;

    /** Tells subscribers of an invoice with its numbers in the ledger, which it is in by then. */
    public static void publish(InvoiceView invoice, LedgerList<InvoiceView> list, Feed<ListedInvoice> feed) {
        if (feed.isWanted()) {
            list.find(invoice).whenComplete((listed, failure) -> {
                if (failure == null) {
                    feed.tell(new ListedInvoice(listed.view(), listed.number(), listed.success()));
                } else {
                    LOG.warn("an invoice is in no list yet, and is told of later: {}", new BriefFailure(failure));
                    CompletableFuture.delayedExecutor(LIST_AGAIN_SECONDS, TimeUnit.SECONDS)
                            .execute(() -> publish(invoice, list, feed));
                }
            });
        }
    }

    /**
     * Refuses with ALREADY_EXISTS when an invoice has this payment hash.
     *
     * @param holdHash the payment hash of a hold invoice, whose preimage only the operator has
     */
    public CompletionStage<ListedInvoice> add(NewInvoice wanted, Optional<Bytes32> holdHash) {
        if (holdHash.isEmpty() && wanted.preimage().isEmpty()) {
            long askedMs = clock.millis();
            return invoices.create(wanted, list::create).thenApply(listed -> asOf(listed, askedMs));
        }
        return ask(() -> holdHash.map(hash -> invoices.hold(hash, wanted)).orElseGet(() -> invoices.add(wanted)));
    }

    /** Refuses with NOT_FOUND. */
    public CompletionStage<ListedInvoice> lookup(Bytes32 paymentHash) {
        return ask(() -> invoices.lookup(paymentHash));
    }

    /**
     * Takes the payment of a hold invoice; repeating it is harmless. Refuses with FAILED_PRECONDITION when no HTLC
     * waits or the invoice was cancelled, and with UNAVAILABLE while too few blocks may be left.
     */
    public CompletionStage<ListedInvoice> settle(Bytes32 preimage) {
        return ask(() -> invoices.settle(preimage, blockHeight.getAsInt()));
    }

    /** Fails back the HTLCs of any invoice, and takes no others. Refuses with FAILED_PRECONDITION once it is paid. */
    public CompletionStage<ListedInvoice> cancel(Bytes32 paymentHash) {
        return ask(() -> invoices.cancel(paymentHash));
    }

    /** Its age counts as it was before the question: what was open at the answer may have been paid since. */
    private CompletionStage<ListedInvoice> ask(Supplier<CompletionStage<InvoiceAnswer>> question) {
        long askedMs = clock.millis();
        return question.get().thenCompose(answer -> found(answer, askedMs));
    }

    /** Listed before anybody is told of it. */
    private CompletionStage<ListedInvoice> found(InvoiceAnswer answer, long askedMs) {
        return switch (answer) {
            case InvoiceAnswer.Found(InvoiceView view) -> certain(view, askedMs, invoices::expire)
                    .thenCompose(list::find).thenApply(listed -> asOf(listed, askedMs));
            case InvoiceAnswer.AlreadyExists _ -> throw new Refused(Refused.Code.ALREADY_EXISTS,
                    "invoice with payment hash already exists");
            case InvoiceAnswer.Refused refused -> certain(refused.view(), askedMs, invoices::expire).thenApply(view -> {
                throw refusal(view.isPendingSettle() ? InvoiceStatus.SETTLED : view.asOf(askedMs).status());
            });
            case InvoiceAnswer.Unknown _ -> throw Refusals.notFound("unable to locate invoice");
        };
    }

    /** Cancelled is final, and its host may have a slower clock: so it is recorded before anybody is told. */
    static CompletionStage<InvoiceView> certain(InvoiceView view, long askedMs,
            Function<Bytes32, CompletionStage<InvoiceAnswer>> expire) {
        return !view.isOverdue(askedMs) ? CompletableFuture.completedStage(view)
                : expire.apply(view.invoice().paymentHash())
                        .thenApply(answer -> answer instanceof InvoiceAnswer.Found found ? found.view() : view);
    }

    /**
     * A payment that still waits is refused only while the chain is not heard of, as after every start, or until the
     * next tick cancels it: whoever took that refusal for final would lose the payment.
     */
    static Refused refusal(InvoiceStatus status) {
        return switch (status) {
            case OPEN -> Refusals.precondition("invoice still open");
            case SETTLED -> Refusals.precondition("invoice already settled");
            case CANCELED -> Refusals.precondition("invoice already canceled");
            case ACCEPTED -> Refusals.unavailable("too few blocks may be left to claim the payment, or the chain was"
                    + " not heard of for a while: try again in some seconds");
        };
    }

    static ListedInvoice asOf(LedgerList.Listed<InvoiceView> listed, long nowMs) {
        return new ListedInvoice(listed.view().asOf(nowMs), listed.number(), listed.success());
    }
}
