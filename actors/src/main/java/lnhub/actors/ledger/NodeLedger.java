package lnhub.actors.ledger;

import java.time.Clock;
import java.time.Instant;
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
import lnhub.actors.api.Invoice;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.Refused;
import lnhub.actors.books.PaymentBookings;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.payment.PaymentView;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Ledger;
import lnhub.persistence.tables.Ledger.State;
import lnhub.protocol.units.Bytes32;

/** The lists of payments and invoices in the words of the API. @param expire as {@code Invoices.expire} */
public record NodeLedger(LedgerList<PaymentView> paid, LedgerList<InvoiceView> invoiced, PaymentCuts cuts, Clock clock,
        Function<Bytes32, CompletionStage<InvoiceAnswer>> expire) implements LedgerApi {
    /** Anybody may leave a shop with thousands of unpaid invoices, and the channels write to the same journal. */
    private static final int ASKED_AT_ONCE = 16;
    private static final Set<State> ALL = Set.of(State.OPEN, State.SUCCEEDED, State.FAILED);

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

    private static Ledger.Query query(Pages pages, Set<State> states) {
        return new Ledger.Query(states, pages.offset(), pages.backwards(), pages.from().map(Instant::toEpochMilli)
                .orElse(0L), pages.to().map(Instant::toEpochMilli).orElse(Ledger.NEVER), pages.limit());
    }

    @Override
    public CompletionStage<PaymentPage> payments(Pages pages, boolean incomplete, boolean count) {
        Set<State> states = incomplete ? ALL : Set.of(State.SUCCEEDED);
        CompletionStage<OptionalLong> total = count ? paid.count().thenApply(OptionalLong::of)
                : CompletableFuture.completedFuture(OptionalLong.empty());
        return paid.page(query(pages, states), OptionalLong.empty()).thenCombine(total, (page, all) -> new PaymentPage(
                page.stream().map(each -> NodePayments.payment(each.view(), each.number())).toList(), all));
    }

    @Override
    public CompletionStage<Void> deletePayment(Bytes32 paymentHash, boolean onlyFailedAttempts) {
        return paid.written().thenCompose(all -> cuts.one(paymentHash, onlyFailedAttempts));
    }

    @Override
    public CompletionStage<Integer> deletePayments(boolean onlyFailed, boolean onlyFailedAttempts) {
        return paid.written().thenCompose(all -> cuts.all(onlyFailed, onlyFailedAttempts));
    }

    @Override
    public CompletionStage<List<Invoice>> invoices(Pages pages, boolean pending) {
        Set<State> states = pending ? Set.of(State.OPEN) : ALL;
        Clock asked = Clock.fixed(clock.instant(), clock.getZone());
        return invoiced.page(query(pages, states), pending ? OptionalLong.of(asked.millis()) : OptionalLong.empty())
                .thenCompose(page -> certain(page, asked))
                .thenApply(page -> page.stream().map(each -> NodeInvoices.invoice(each, asked)).toList());
    }

    /** One that is open here and too old may be paid in the journal. It is asked once: its answer is listed. */
    private CompletionStage<List<Listed<InvoiceView>>> certain(List<Listed<InvoiceView>> page, Clock asked) {
        List<CompletableFuture<Listed<InvoiceView>>> all = new ArrayList<>();
        Queue<CompletableFuture<?>> turns = new ArrayDeque<>(
                Collections.nCopies(ASKED_AT_ONCE, CompletableFuture.completedFuture(null)));
        for (Listed<InvoiceView> each : page) {
            if (NodeInvoices.isCertain(each.view(), asked)) {
                all.add(CompletableFuture.completedFuture(each));
            } else {
                all.add(turns.remove().thenCompose(turn -> NodeInvoices.certain(each.view(), asked, expire))
                        .thenCompose(invoiced::find));
                turns.add(all.getLast());
            }
        }
        return CompletableFuture.allOf(turns.toArray(CompletableFuture[]::new))
                .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
    }

    @Override
    public CompletionStage<List<Invoice>> settledInvoices(long after, int limit) {
        return invoiced.succeeded(after, limit).thenApply(page ->
                page.stream().map(each -> NodeInvoices.invoice(each, clock)).toList());
    }

    @Override
    public CompletionStage<Long> lastSettleIndex() {
        return invoiced.lastSuccess();
    }

    @Override
    public CompletionStage<Invoice> invoiceAt(Bytes32 address) {
        return invoiced.findByAddress(address).thenApply(found -> NodeInvoices.invoice(found.orElseThrow(() ->
                new Refused(Refused.Code.NOT_FOUND, "there is no invoice with this payment address")),
                clock));
    }
}
