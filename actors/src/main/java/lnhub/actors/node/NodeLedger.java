package lnhub.actors.node;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import lnhub.actors.LedgerApi;
import lnhub.actors.NodeApi;
import lnhub.actors.payment.InvoiceStatus;
import lnhub.actors.payment.InvoiceView;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.StoredInvoice;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Ledger;
import lnhub.persistence.tables.Ledger.State;
import lnhub.protocol.units.Bytes32;

/** The lists of payments and invoices in the words of the API. */
record NodeLedger(LedgerList<PaymentView> paid, LedgerList<InvoiceView> invoiced, PaymentCuts cuts, Clock clock)
        implements LedgerApi {
    private static final Set<State> ALL = Set.of(State.OPEN, State.SUCCEEDED, State.FAILED);

    static NodeLedger of(DataSource database, KryoCodec codec, Executor blocking, Clock clock) {
        Ledger payments = new Ledger(database, Ledger.Kind.PAYMENT);
        return new NodeLedger(
                new LedgerList<>(payments, PaymentView.class, view -> entry(view, codec), codec, blocking),
                new LedgerList<>(new Ledger(database, Ledger.Kind.INVOICE), InvoiceView.class,
                        view -> entry(view, codec), codec, blocking),
                new PaymentCuts(payments, codec, blocking), clock);
    }

    private static Ledger.Entry entry(PaymentView view, KryoCodec codec) {
        State state = switch (view.status()) {
            case IN_FLIGHT -> State.OPEN;
            case SUCCEEDED -> State.SUCCEEDED;
            case FAILED -> State.FAILED;
        };
        return new Ledger.Entry(view.order().paymentHash(), view.revision(), view.startedAtMs(), state, Ledger.NEVER,
                Optional.empty(), codec.encode(view));
    }

    private static Ledger.Entry entry(InvoiceView view, KryoCodec codec) {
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
    public CompletionStage<List<NodeApi.Invoice>> invoices(Pages pages, boolean pending) {
        Set<State> states = pending ? Set.of(State.OPEN) : ALL;
        return invoiced.page(query(pages, states), pending ? OptionalLong.of(clock.millis()) : OptionalLong.empty())
                .thenApply(page -> page.stream().map(each -> NodeInvoices.invoice(each, clock)).toList());
    }

    @Override
    public CompletionStage<List<NodeApi.Invoice>> settledInvoices(long after, int limit) {
        return invoiced.succeeded(after, limit).thenApply(page ->
                page.stream().map(each -> NodeInvoices.invoice(each, clock)).toList());
    }

    @Override
    public CompletionStage<NodeApi.Invoice> invoiceAt(Bytes32 address) {
        return invoiced.findByAddress(address).thenApply(found -> NodeInvoices.invoice(found.orElseThrow(() ->
                new NodeApi.Refused(NodeApi.Refused.Code.NOT_FOUND, "there is no invoice with this payment address")),
                clock));
    }
}
