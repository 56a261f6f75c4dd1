package lnhub.ops;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.NodeApi.Invoice;
import lnhub.actors.api.NodeApi.PaymentStatus;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.protocol.units.Bytes32;

/** The payment and the invoice of a {@link FakeNode}. */
record FakeLedger(FakeNode node) implements LedgerApi {

    @Override
    public CompletionStage<PaymentPage> payments(Pages pages, boolean incomplete, boolean count) {
        node.asked.add(pages);
        return CompletableFuture.completedFuture(new PaymentPage(
                List.of(FakeNode.payment(incomplete ? PaymentStatus.FAILED : PaymentStatus.SUCCEEDED)),
                count ? OptionalLong.of(77) : OptionalLong.empty()));
    }

    @Override
    public CompletionStage<Void> deletePayment(Bytes32 paymentHash, boolean onlyFailedAttempts) {
        node.asked.add("delete " + onlyFailedAttempts);
        return paymentHash.equals(FakeNode.HASH) ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new Refused(Refused.Code.NOT_FOUND, "no payment has this hash"));
    }

    @Override
    public CompletionStage<Integer> deletePayments(boolean onlyFailed, boolean onlyFailedAttempts) {
        node.asked.add("delete all " + onlyFailed + " " + onlyFailedAttempts);
        return CompletableFuture.completedFuture(3);
    }

    @Override
    public CompletionStage<List<Invoice>> invoices(Pages pages, boolean pending) {
        node.asked.add(pages);
        return CompletableFuture.completedFuture(pending ? List.of() : List.of(FakeNode.invoice()));
    }

    @Override
    public CompletionStage<List<Invoice>> settledInvoices(long after, int limit) {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public CompletionStage<Long> lastSettleIndex() {
        return CompletableFuture.completedFuture(0L);
    }

    @Override
    public CompletionStage<Invoice> invoiceAt(Bytes32 address) {
        return address.equals(FakeNode.SECRET) ? CompletableFuture.completedFuture(FakeNode.invoice())
                : CompletableFuture.failedFuture(new Refused(Refused.Code.NOT_FOUND, "no invoice has this address"));
    }
}
