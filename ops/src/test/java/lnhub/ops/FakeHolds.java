package lnhub.ops;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.HoldInvoiceApi;
import lnhub.actors.api.NodeApi.AddInvoice;
import lnhub.actors.api.NodeApi.Invoice;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.protocol.units.Bytes32;

/** The invoice of a {@link FakeNode}, as if it were a hold invoice that is not paid yet. */
record FakeHolds(FakeNode node) implements HoldInvoiceApi {

    @Override
    public CompletionStage<Invoice> add(AddInvoice request, Bytes32 paymentHash) {
        node.asked.add(request);
        node.asked.add(paymentHash);
        return CompletableFuture.completedFuture(FakeNode.invoice());
    }

    @Override
    public CompletionStage<Invoice> settle(Bytes32 preimage) {
        node.asked.add(preimage);
        return CompletableFuture.failedFuture(preimage.equals(FakeNode.PREIMAGE)
                ? new Refused(Refused.Code.FAILED_PRECONDITION, "invoice still open")
                : new Refused(Refused.Code.NOT_FOUND, "unable to locate invoice"));
    }

    @Override
    public CompletionStage<Invoice> cancel(Bytes32 paymentHash) {
        return node.lookupInvoice(paymentHash);
    }
}
