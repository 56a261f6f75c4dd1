package lnhub.actors.rpc;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import lnhub.actors.api.AddInvoice;
import lnhub.actors.api.Invoice;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.LedgerApi.Pages;
import lnhub.actors.api.LedgerApi.PaymentPage;
import lnhub.actors.api.Payment;
import lnhub.actors.api.RoutingApi.RoutedHtlc;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.services.InvoiceApi;
import lnhub.actors.services.PaymentApi;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.invoice.FallbackAddress;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** Takes orders and does nothing about them. */
public final class RecordingPayments implements PaymentApi, InvoiceApi, LedgerApi {
    final List<Order> orders = new CopyOnWriteArrayList<>();
    final List<List<RoutedHtlc>> routes = new CopyOnWriteArrayList<>();
    final Map<Bytes32, Invoice> invoices = new ConcurrentHashMap<>();
    /** In the order of their making. */
    final List<Invoice> listed = new CopyOnWriteArrayList<>();
    volatile Updates<Payment> updates;

    @Override
    public Subscription pay(Order order, Updates<Payment> to) {
        orders.add(order);
        updates = to;
        return () -> { };
    }

    @Override
    public Subscription payOver(Order order, ChannelRef channel, List<RoutedHtlc> route, Updates<Payment> to) {
        routes.add(route);
        return pay(order, to);
    }

    @Override
    public Subscription track(Bytes32 paymentHash, Updates<Payment> to) {
        updates = to;
        return () -> { };
    }

    @Override
    public CompletionStage<Invoice> add(AddInvoice request, Optional<Bytes32> held, int finalCltvExpiryDelta,
            List<RoutingHint> hints, List<FallbackAddress> fallbacks) {
        return CompletableFuture.failedFuture(new AssertionError("delta " + finalCltvExpiryDelta));
    }

    @Override
    public CompletionStage<Invoice> settle(Bytes32 preimage) {
        return lookup(Hashes.sha256(preimage.toArray()));
    }

    @Override
    public CompletionStage<Invoice> cancel(Bytes32 paymentHash) {
        return lookup(paymentHash);
    }

    @Override
    public CompletionStage<PaymentPage> payments(Pages pages, boolean incomplete, boolean count) {
        return CompletableFuture.completedFuture(new PaymentPage(List.of(), OptionalLong.empty()));
    }

    @Override
    public CompletionStage<Void> deletePayment(Bytes32 paymentHash, boolean onlyFailedAttempts) {
        throw new AssertionError("not asked by the API's other parts");
    }

    @Override
    public CompletionStage<Integer> deletePayments(boolean onlyFailed, boolean onlyFailedAttempts) {
        throw new AssertionError("not asked by the API's other parts");
    }

    @Override
    public CompletionStage<List<Invoice>> invoices(Pages pages, boolean pending) {
        return CompletableFuture.completedFuture(listed.stream().filter(invoice -> invoice.addIndex() > pages.offset())
                .limit(pages.limit()).toList());
    }

    @Override
    public CompletionStage<List<Invoice>> settledInvoices(long after, int limit) {
        return CompletableFuture.completedFuture(listed.stream().filter(invoice -> invoice.settleIndex() > after)
                .sorted(Comparator.comparingLong(Invoice::settleIndex)).limit(limit).toList());
    }

    @Override
    public CompletionStage<Long> lastSettleIndex() {
        return CompletableFuture.completedFuture(listed.stream().mapToLong(Invoice::settleIndex).max().orElse(0));
    }

    @Override
    public CompletionStage<Invoice> invoiceAt(Bytes32 address) {
        return lookup(address);
    }

    @Override
    public CompletionStage<Invoice> lookup(Bytes32 paymentHash) {
        return Optional.ofNullable(invoices.get(paymentHash)).<CompletionStage<Invoice>>map(
                CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.failedFuture(Refusals.notFound("no invoice")));
    }
}
