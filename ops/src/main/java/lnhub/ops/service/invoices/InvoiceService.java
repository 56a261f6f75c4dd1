package lnhub.ops.service.invoices;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.ledger.NodeInvoices;
import lnhub.actors.ledger.NodeLedger;
import lnhub.actors.rpc.InvoiceCalls;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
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
    private final InvoiceCalls calls;
    private final NodeInvoices invoices;
    private final NodeLedger ledger;
    private final OpenStreams streams;
    /** Some tools follow every open invoice by a stream, so those streams have a limit of their own. */
    private final OpenStreams invoiceStreams = new OpenStreams();

    public InvoiceService(InvoiceCalls calls, NodeInvoices invoices, NodeLedger ledger, OpenStreams streams) {
        this.calls = calls;
        this.invoices = invoices;
        this.ledger = ledger;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getAddInvoiceMethod(), this::addInvoice);
        rpcs.unary(LightningGrpc.getLookupInvoiceMethod(), this::lookupInvoice);
        rpcs.immediate(LightningGrpc.getDecodePayReqMethod(), this::decodePayReq);
        rpcs.unary(LightningGrpc.getListInvoicesMethod(), this::listInvoices);
        rpcs.streaming(LightningGrpc.getSubscribeInvoicesMethod(), this::subscribeInvoices);
        rpcs.unary(InvoicesGrpc.getLookupInvoiceV2Method(), this::lookupInvoiceV2);
        rpcs.unary(InvoicesGrpc.getAddHoldInvoiceMethod(), this::addHoldInvoice);
        rpcs.unary(InvoicesGrpc.getSettleInvoiceMethod(), this::settleInvoice);
        rpcs.unary(InvoicesGrpc.getCancelInvoiceMethod(), this::cancelInvoice);
        rpcs.streaming(InvoicesGrpc.getSubscribeSingleInvoiceMethod(), this::subscribeSingleInvoice);
    }

    private CompletionStage<AddInvoiceResponse> addInvoice(Invoice request) {
        return calls.add(InvoiceMessages.toAdd(request, calls::parseAddress), Optional.empty(), request.getPrivate())
                .thenApply(added -> {
                    StoredInvoice invoice = added.view().invoice();
                    return AddInvoiceResponse.newBuilder().setRHash(Messages.bytes(invoice.paymentHash()))
                            .setPaymentRequest(invoice.paymentRequest()).setAddIndex(added.number())
                            .setPaymentAddr(Messages.bytes(invoice.paymentSecret())).build();
                });
    }

    private CompletionStage<AddHoldInvoiceResp> addHoldInvoice(AddHoldInvoiceRequest request) {
        return calls.add(InvoiceMessages.toAdd(InvoiceMessages.toHold(request), calls::parseAddress),
                Optional.of(Requests.bytes32("hash", request.getHash())), request.getPrivate()).thenApply(added ->
                        AddHoldInvoiceResp.newBuilder().setPaymentRequest(added.view().invoice().paymentRequest())
                                .setPaymentAddr(Messages.bytes(added.view().invoice().paymentSecret()))
                                .setAddIndex(added.number()).build());
    }

    private CompletionStage<Invoice> lookupInvoice(PaymentHash request) {
        return invoices.lookup(request.getRHash().isEmpty() ? Requests.bytes32("r_hash_str", request.getRHashStr())
                : Requests.bytes32("r_hash", request.getRHash())).thenApply(InvoiceMessages::invoice);
    }

    private CompletionStage<Invoice> lookupInvoiceV2(LookupInvoiceMsg request) {
        Requests.refuse(request, "set_id");
        if (request.getLookupModifier() == LookupModifier.HTLC_SET_ONLY) {
            throw Refusals.invalid("lookup_modifier HTLC_SET_ONLY needs a set_id, which this node does not have");
        }
        CompletionStage<ListedInvoice> found = switch (request.getInvoiceRefCase()) {
            case PAYMENT_HASH -> invoices.lookup(Requests.bytes32("payment_hash", request.getPaymentHash()));
            // The ledger may not have its payment yet.
            case PAYMENT_ADDR -> ledger.invoiceAt(Requests.bytes32("payment_addr", request.getPaymentAddr()))
                    .thenCompose(invoices::lookup);
            default -> throw Refusals.invalid("payment_hash or payment_addr must say which invoice is meant");
        };
        return found.thenApply(InvoiceMessages::invoice);
    }

    private PayReq decodePayReq(PayReqString request) {
        return InvoiceMessages.decoded(calls.decode(request.getPayReq()));
    }

    private CompletionStage<ListInvoiceResponse> listInvoices(ListInvoiceRequest request) {
        Requests.refuse(request);
        return ledger.invoices(LedgerMessages.query(request)).thenApply(InvoiceMessages::invoices);
    }

    private CompletionStage<SettleInvoiceResp> settleInvoice(SettleInvoiceMsg request) {
        Requests.refuse(request);
        return invoices.settle(Requests.bytes32("preimage", request.getPreimage()))
                .thenApply(_ -> SettleInvoiceResp.getDefaultInstance());
    }

    private CompletionStage<CancelInvoiceResp> cancelInvoice(CancelInvoiceMsg request) {
        Requests.refuse(request);
        return invoices.cancel(Requests.bytes32("payment_hash", request.getPaymentHash()))
                .thenApply(_ -> CancelInvoiceResp.getDefaultInstance());
    }

    private void subscribeInvoices(InvoiceSubscription request, StreamObserver<Invoice> caller) {
        streams.<ListedInvoice, Invoice>open(caller, updates -> {
            Requests.refuse(request);
            return calls.subscribe(request.getAddIndex(), request.getSettleIndex(), updates);
        }, invoice -> Optional.of(InvoiceMessages.invoice(invoice)));
    }

    private void subscribeSingleInvoice(SubscribeSingleInvoiceRequest request, StreamObserver<Invoice> caller) {
        invoiceStreams.<ListedInvoice, Invoice>open(caller, updates -> {
            Requests.refuse(request);
            return calls.subscribe(Requests.bytes32("r_hash", request.getRHash()), updates);
        }, invoice -> Optional.of(InvoiceMessages.invoice(invoice)));
    }
}
