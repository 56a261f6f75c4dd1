package lnhub.actors.ledger;

import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.sql.DataSource;
import lnhub.actors.Questions;
import lnhub.actors.Stages;
import lnhub.actors.books.PaymentBookings;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.services.Refusals;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Ledger;
import lnhub.persistence.tables.Ledger.State;
import lnhub.protocol.units.Bytes32;

/**
 * The node's payments and invoices by pages. Both are numbered in the order in which they began, and a page is in that
 * order whichever way it is read.
 *
 * @param expire as {@code Invoices.expire}
 */
public record NodeLedger(LedgerList<PaymentView> paid, LedgerList<InvoiceView> invoiced, PaymentCuts cuts, Clock clock,
        Function<Bytes32, CompletionStage<InvoiceAnswer>> expire) {
    /** Anybody may leave a shop with thousands of unpaid invoices, and the channels write to the same journal. */
    private static final int ASKED_AT_ONCE = 16;
    /** A page of large records may have fewer: whoever goes on from its last number misses nothing. */
    public static final int MAX_PAGE = 5_000;
    public static final Set<State> ANY_STATE = Set.of(State.OPEN, State.SUCCEEDED, State.FAILED);

    public static NodeLedger of(DataSource database, KryoCodec codec, Executor threads, Clock clock,
            Function<Bytes32, CompletionStage<InvoiceAnswer>> expire) {
        Questions blocking = new Questions(threads);
        Ledger payments = new Ledger(database, Ledger.Kind.PAYMENT);
        return new NodeLedger(
                new LedgerList<>(payments, PaymentView.class, view -> entry(view, codec), codec, blocking),
                new LedgerList<>(new Ledger(database, Ledger.Kind.INVOICE), InvoiceView.class,
                        view -> entry(view, codec), codec, blocking),
                new PaymentCuts(payments, new PaymentBookings(database, codec), codec, blocking), clock, expire);
    }

    static Ledger.Entry entry(PaymentView view, KryoCodec codec) {
        State state = switch (view.status()) {
            case IN_FLIGHT -> State.OPEN;
            case SUCCEEDED -> State.SUCCEEDED;
            case FAILED -> State.FAILED;
        };
        return new Ledger.Entry(view.order().paymentHash(), view.revision(), view.startedAtMs(), state, Ledger.NEVER,
                Optional.empty(), codec.encode(view));
    }

    static Ledger.Entry entry(InvoiceView view, KryoCodec codec) {
        StoredInvoice invoice = view.invoice();
        State state = switch (view.status()) {
            case OPEN, ACCEPTED -> State.OPEN;
            case SETTLED -> State.SUCCEEDED;
            case CANCELED -> State.FAILED;
        };
        // What has come in time is the operator's to decide on.
        long endsMs = view.status() == InvoiceStatus.ACCEPTED ? Ledger.NEVER
                : (invoice.createdAt() + invoice.expirySeconds()) * 1000;
        return new Ledger.Entry(invoice.paymentHash(), view.revision(), invoice.createdAt() * 1000, state, endsMs,
                Optional.of(invoice.paymentSecret()), codec.encode(view));
    }

    public CompletionStage<List<Listed<PaymentView>>> payments(Ledger.Query query) {
        return paid.page(query, OptionalLong.empty());
    }

    public CompletionStage<Long> paymentCount() {
        return paid.count();
    }

    /**
     * Takes a payment off the list; it is still never paid twice. Refuses with NOT_FOUND, and with FAILED_PRECONDITION
     * while it is in flight.
     *
     * @param onlyFailedAttempts whether it stays, without those
     */
    public CompletionStage<Void> deletePayment(Bytes32 paymentHash, boolean onlyFailedAttempts) {
        return paid.written().thenCompose(all -> cuts.one(paymentHash, onlyFailedAttempts));
    }

    /** The same for all that are not in flight. @return how many are gone; none when only attempts were to go */
    public CompletionStage<Integer> deletePayments(boolean onlyFailed, boolean onlyFailedAttempts) {
        return paid.written().thenCompose(all -> cuts.all(onlyFailed, onlyFailedAttempts));
    }

    /** A query that leaves out the failed invoices leaves out the expired ones too. */
    public CompletionStage<List<ListedInvoice>> invoices(Ledger.Query query) {
        long askedMs = clock.millis();
        OptionalLong expiredBy = query.states().contains(State.FAILED) ? OptionalLong.empty()
                : OptionalLong.of(askedMs);
        return invoiced.page(query, expiredBy).thenCompose(page -> certain(page, askedMs))
                .thenApply(page -> asOf(page, askedMs));
    }

    /** One that is open here and too old may be paid in the journal. It is asked once: its answer is listed. */
    private CompletionStage<List<Listed<InvoiceView>>> certain(List<Listed<InvoiceView>> page, long askedMs) {
        List<CompletableFuture<Listed<InvoiceView>>> all = new ArrayList<>();
        Queue<CompletableFuture<?>> turns = new ArrayDeque<>(
                Collections.nCopies(ASKED_AT_ONCE, CompletableFuture.completedFuture(null)));
        for (Listed<InvoiceView> each : page) {
            if (!each.view().isOverdue(askedMs)) {
                all.add(CompletableFuture.completedFuture(each));
            } else {
                all.add(turns.remove().thenCompose(turn -> NodeInvoices.certain(each.view(), askedMs, expire))
                        .thenCompose(invoiced::find));
                turns.add(all.getLast());
            }
        }
        return Stages.all(all.stream());
    }

    private static List<ListedInvoice> asOf(List<Listed<InvoiceView>> page, long nowMs) {
        return page.stream().map(each -> NodeInvoices.asOf(each, nowMs)).toList();
    }

    /** In the order of settling. @param after the settle index that the page follows */
    public CompletionStage<List<ListedInvoice>> settledInvoices(long after, int limit) {
        return invoiced.succeeded(after, limit).thenApply(page -> asOf(page, clock.millis()));
    }

    /** 0 if none was paid. */
    public CompletionStage<Long> lastSettleIndex() {
        return invoiced.lastSuccess();
    }

    /** The payment hash of the invoice with this payment secret, which lnd calls its address. */
    public CompletionStage<Bytes32> invoiceAt(Bytes32 address) {
        return invoiced.findByAddress(address).thenApply(found -> found.orElseThrow(() ->
                Refusals.notFound("there is no invoice with this payment address")).view().invoice().paymentHash());
    }
}
