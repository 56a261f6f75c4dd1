package lnhub.ops.service.invoices;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.rpc.InvoiceCalls;
import lnhub.ops.api.Answers;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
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
import lnhub.ops.lnrpc.AddInvoiceResponse;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListInvoiceResponse;
import lnhub.ops.lnrpc.PayReq;
import lnhub.ops.lnrpc.PayReqString;
import lnhub.ops.lnrpc.PaymentHash;
import lnhub.ops.service.router.LedgerMessages;

/** BOLT 11 invoices and hold invoices. */
public final class InvoiceService implements RpcService {
    private final InvoiceCalls invoices;
    private final LedgerApi ledger;
    private final OpenStreams streams;
    private final OpenStreams invoiceStreams;

    public InvoiceService(InvoiceCalls invoices, LedgerApi ledger, OpenStreams streams, OpenStreams invoiceStreams) {
        this.invoices = invoices;
        this.ledger = ledger;
        this.streams = streams;
        this.invoiceStreams = invoiceStreams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getAddInvoiceMethod(), this::addInvoice);
        rpcs.streaming(LightningGrpc.getLookupInvoiceMethod(), this::lookupInvoice);
        rpcs.streaming(LightningGrpc.getDecodePayReqMethod(), this::decodePayReq);
        rpcs.streaming(LightningGrpc.getListInvoicesMethod(), this::listInvoices);
        rpcs.streaming(LightningGrpc.getSubscribeInvoicesMethod(), this::subscribeInvoices);
        rpcs.streaming(InvoicesGrpc.getLookupInvoiceV2Method(), this::lookupInvoiceV2);
        rpcs.streaming(InvoicesGrpc.getAddHoldInvoiceMethod(), this::addHoldInvoice);
        rpcs.streaming(InvoicesGrpc.getSettleInvoiceMethod(), this::settleInvoice);
        rpcs.streaming(InvoicesGrpc.getCancelInvoiceMethod(), this::cancelInvoice);
        rpcs.streaming(InvoicesGrpc.getSubscribeSingleInvoiceMethod(), this::subscribeSingleInvoice);
    }

    private void addInvoice(Invoice request, StreamObserver<AddInvoiceResponse> caller) {
        Answers.one(caller, () -> invoices.add(InvoiceMessages.toAdd(request)), InvoiceMessages::added);
    }

    private void lookupInvoice(PaymentHash request, StreamObserver<Invoice> caller) {
        Answers.one(caller, () -> invoices.lookup(InvoiceMessages.paymentHash(request)), InvoiceMessages::invoice);
    }

    private void decodePayReq(PayReqString request, StreamObserver<PayReq> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(invoices.decode(request.getPayReq())),
                InvoiceMessages::decoded);
    }

    private void listInvoices(ListInvoiceRequest request, StreamObserver<ListInvoiceResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return ledger.invoices(LedgerMessages.pages(request), request.getPendingOnly());
        }, LedgerMessages::invoices);
    }

    private void subscribeInvoices(InvoiceSubscription request, StreamObserver<Invoice> caller) {
        streams.<lnhub.actors.api.Invoice, Invoice>open(caller, updates -> {
            Requests.refuse(request);
            return invoices.invoices(request.getAddIndex(), request.getSettleIndex(), updates);
        }, invoice -> Optional.of(InvoiceMessages.invoice(invoice)));
    }

    private void lookupInvoiceV2(LookupInvoiceMsg request, StreamObserver<Invoice> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "set_id");
            if (request.getLookupModifier() == LookupModifier.HTLC_SET_ONLY) {
                throw Requests.invalid("lookup_modifier HTLC_SET_ONLY needs a set_id, which this node does not have");
            }
            return switch (request.getInvoiceRefCase()) {
                case PAYMENT_HASH -> invoices.lookup(Requests.bytes32("payment_hash", request.getPaymentHash()));
                // The list may not have its payment yet.
                case PAYMENT_ADDR -> ledger
                        .invoiceAt(Requests.bytes32("payment_addr", request.getPaymentAddr()))
                        .thenCompose(listed -> invoices.lookup(listed.paymentHash()));
                default -> throw Requests.invalid("payment_hash or payment_addr must say which invoice is meant");
            };
        }, InvoiceMessages::invoice);
    }

    private void addHoldInvoice(AddHoldInvoiceRequest request, StreamObserver<AddHoldInvoiceResp> caller) {
        Answers.one(caller, () -> invoices.add(InvoiceMessages.toHold(request),
                Requests.bytes32("hash", request.getHash())), InvoiceMessages::held);
    }

    private void settleInvoice(SettleInvoiceMsg request, StreamObserver<SettleInvoiceResp> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return invoices.settle(Requests.bytes32("preimage", request.getPreimage()));
        }, settled -> SettleInvoiceResp.getDefaultInstance());
    }

    private void cancelInvoice(CancelInvoiceMsg request, StreamObserver<CancelInvoiceResp> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return invoices.cancel(Requests.bytes32("payment_hash", request.getPaymentHash()));
        }, canceled -> CancelInvoiceResp.getDefaultInstance());
    }

    private void subscribeSingleInvoice(SubscribeSingleInvoiceRequest request, StreamObserver<Invoice> caller) {
        invoiceStreams.<lnhub.actors.api.Invoice, Invoice>open(caller, updates -> {
            Requests.refuse(request);
            return invoices.invoice(Requests.bytes32("r_hash", request.getRHash()), updates);
        }, invoice -> Optional.of(InvoiceMessages.invoice(invoice)));
    }
}
