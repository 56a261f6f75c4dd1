package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import lnhub.actors.api.NodeApi;
import lnhub.ops.invoicesrpc.AddHoldInvoiceRequest;
import lnhub.ops.invoicesrpc.AddHoldInvoiceResp;
import lnhub.ops.invoicesrpc.CancelInvoiceMsg;
import lnhub.ops.invoicesrpc.CancelInvoiceResp;
import lnhub.ops.invoicesrpc.InvoicesGrpc;
import lnhub.ops.invoicesrpc.LookupInvoiceMsg;
import lnhub.ops.invoicesrpc.LookupModifier;
import lnhub.ops.invoicesrpc.SettleInvoiceMsg;
import lnhub.ops.invoicesrpc.SettleInvoiceResp;
import lnhub.ops.invoicesrpc.SubscribeSingleInvoiceRequest;
import lnhub.ops.lnrpc.Invoice;

/** What lnd has of invoices beyond its main service. */
final class InvoicesService extends InvoicesGrpc.InvoicesImplBase {
    private final NodeApi node;
    private final OpenStreams streams;

    InvoicesService(NodeApi node, OpenStreams streams) {
        this.node = node;
        this.streams = streams;
    }

    @Override
    public void lookupInvoiceV2(LookupInvoiceMsg request, StreamObserver<Invoice> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "set_id");
            if (request.getLookupModifier() == LookupModifier.HTLC_SET_ONLY) {
                throw Requests.invalid("lookup_modifier HTLC_SET_ONLY needs a set_id, which this node does not have");
            }
            return switch (request.getInvoiceRefCase()) {
                case PAYMENT_HASH -> node.lookupInvoice(Requests.bytes32("payment_hash", request.getPaymentHash()));
                // The list may not have its payment yet.
                case PAYMENT_ADDR -> node.ledger()
                        .invoiceAt(Requests.bytes32("payment_addr", request.getPaymentAddr()))
                        .thenCompose(listed -> node.lookupInvoice(listed.paymentHash()));
                default -> throw Requests.invalid("payment_hash or payment_addr must say which invoice is meant");
            };
        }, InvoiceMessages::invoice);
    }

    @Override
    public void addHoldInvoice(AddHoldInvoiceRequest request, StreamObserver<AddHoldInvoiceResp> caller) {
        Answers.one(caller, () -> node.holdInvoices().add(InvoiceMessages.toHold(request),
                Requests.bytes32("hash", request.getHash())), InvoiceMessages::held);
    }

    @Override
    public void settleInvoice(SettleInvoiceMsg request, StreamObserver<SettleInvoiceResp> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return node.holdInvoices().settle(Requests.bytes32("preimage", request.getPreimage()));
        }, settled -> SettleInvoiceResp.getDefaultInstance());
    }

    @Override
    public void cancelInvoice(CancelInvoiceMsg request, StreamObserver<CancelInvoiceResp> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return node.holdInvoices().cancel(Requests.bytes32("payment_hash", request.getPaymentHash()));
        }, canceled -> CancelInvoiceResp.getDefaultInstance());
    }

    @Override
    public void subscribeSingleInvoice(SubscribeSingleInvoiceRequest request, StreamObserver<Invoice> caller) {
        streams.<NodeApi.Invoice, Invoice>open(caller, updates -> {
            Requests.refuse(request);
            return node.news().invoice(Requests.bytes32("r_hash", request.getRHash()), updates);
        }, invoice -> Optional.of(InvoiceMessages.invoice(invoice)));
    }
}
