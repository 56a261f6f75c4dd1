package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.WalletApi.Span;
import lnhub.ops.lnrpc.AbandonChannelRequest;
import lnhub.ops.lnrpc.AbandonChannelResponse;
import lnhub.ops.lnrpc.ChanInfoRequest;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.DeleteAllPaymentsRequest;
import lnhub.ops.lnrpc.DeleteAllPaymentsResponse;
import lnhub.ops.lnrpc.DeletePaymentRequest;
import lnhub.ops.lnrpc.DeletePaymentResponse;
import lnhub.ops.lnrpc.DisconnectPeerRequest;
import lnhub.ops.lnrpc.DisconnectPeerResponse;
import lnhub.ops.lnrpc.EstimateFeeRequest;
import lnhub.ops.lnrpc.EstimateFeeResponse;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListInvoiceResponse;
import lnhub.ops.lnrpc.ListPaymentsRequest;
import lnhub.ops.lnrpc.ListPaymentsResponse;
import lnhub.ops.lnrpc.ListUnspentRequest;
import lnhub.ops.lnrpc.ListUnspentResponse;
import lnhub.ops.lnrpc.NodeInfo;
import lnhub.ops.lnrpc.NodeInfoRequest;
import lnhub.ops.lnrpc.SignMessageRequest;
import lnhub.ops.lnrpc.SignMessageResponse;
import lnhub.ops.lnrpc.TransactionDetails;
import lnhub.ops.lnrpc.VerifyMessageRequest;
import lnhub.ops.lnrpc.VerifyMessageResponse;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;

/** The part of lnd's main service that is about the network's nodes and channels, and the node's own lists. */
abstract class LookupService extends FundingService {
    /** Blocks, for who does not say. */
    private static final int DEFAULT_TARGET = 6;

    private final NodeApi node;

    LookupService(NodeApi node, OpenStreams streams) {
        super(node, streams);
        this.node = node;
    }

    @Override
    public void getNodeInfo(NodeInfoRequest request, StreamObserver<NodeInfo> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "include_auth_proof");
            return node.network().node(Requests.publicKey("pub_key", request.getPubKey()));
        }, found -> LookupMessages.node(found, request.getIncludeChannels()));
    }

    @Override
    public void getChanInfo(ChanInfoRequest request, StreamObserver<ChannelEdge> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "include_auth_proof");
            if (request.getChanId() != 0) {
                return node.network().channel(new ShortChannelId(request.getChanId()));
            }
            if (request.getChanPoint().isEmpty()) {
                throw Requests.invalid("specify either chan_id or chan_point");
            }
            return node.network().channel(LookupMessages.outPoint("chan_point", request.getChanPoint()));
        }, GraphMessages::edge);
    }

    /** lnd gives up any channel for who knows what he does. Here there is nothing to lose in one that can be. */
    @Override
    public void abandonChannel(AbandonChannelRequest request, StreamObserver<AbandonChannelResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            OutPoint funding = Requests.outPoint(request.getChannelPoint());
            if (!request.getIKnowWhatIAmDoing()) {
                throw new Refused(Refused.Code.FAILED_PRECONDITION, request.getPendingFundingShimOnly()
                        ? "channel " + Messages.outPoint(funding) + " is not externally funded or not pending"
                        : "AbandonChannel RPC call only available in dev builds, or with i_know_what_i_am_doing");
            }
            return node.network().abandon(funding).thenApply(done -> funding);
        }, funding -> AbandonChannelResponse.newBuilder()
                .setStatus("channel " + Messages.outPoint(funding) + " abandoned").build());
    }

    @Override
    public void estimateFee(EstimateFeeRequest request, StreamObserver<EstimateFeeResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "coin_selection_strategy", "inputs");
            int blocks = request.getTargetConf() == 0 ? DEFAULT_TARGET : request.getTargetConf();
            Requests.requireEstimates(node);
            return node.wallet().costOf(request.getAddrToAmountMap(), blocks,
                    CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()));
        }, WalletMessages::cost);
    }

    @Override
    public void listPayments(ListPaymentsRequest request, StreamObserver<ListPaymentsResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return node.ledger().payments(LedgerMessages.pages(request), request.getIncludeIncomplete(),
                    request.getCountTotalPayments());
        }, page -> LedgerMessages.payments(page, request.getOmitHops()));
    }

    @Override
    public void deletePayment(DeletePaymentRequest request, StreamObserver<DeletePaymentResponse> caller) {
        Answers.one(caller, () -> node.ledger().deletePayment(
                Requests.bytes32("payment_hash", request.getPaymentHash()), request.getFailedHtlcsOnly()),
                done -> DeletePaymentResponse.newBuilder().setStatus("payment deleted").build());
    }

    @Override
    public void deleteAllPayments(DeleteAllPaymentsRequest request, StreamObserver<DeleteAllPaymentsResponse> caller) {
        Answers.one(caller, () -> {
            LedgerMessages.check(request);
            return node.ledger().deletePayments(request.getFailedPaymentsOnly(), request.getFailedHtlcsOnly());
        }, deleted -> DeleteAllPaymentsResponse.newBuilder().setStatus(deleted + " payments deleted, failed_htlcs_only="
                + request.getFailedHtlcsOnly()).build());
    }

    @Override
    public void listInvoices(ListInvoiceRequest request, StreamObserver<ListInvoiceResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return node.ledger().invoices(LedgerMessages.pages(request), request.getPendingOnly());
        }, LedgerMessages::invoices);
    }

    @Override
    public void getTransactions(GetTransactionsRequest request, StreamObserver<TransactionDetails> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            if (WalletMessages.isReversed(request)) {
                return inReverse(WalletMessages.span(request));
            }
            return span(request).thenCompose(span -> node.wallet().transactions(span)
                    .thenApply(transactions -> WalletMessages.transactions(transactions, span.offset())));
        }, details -> details);
    }

    /** The offset counts from the newest transaction, and the answer has the opposite of the usual order. */
    private CompletionStage<TransactionDetails> inReverse(Span asked) {
        return node.wallet().count(asked.from(), asked.to(), asked.unconfirmed()).thenCompose(all -> {
            long end = all - asked.offset();
            if (end <= 0) {
                return CompletableFuture.completedFuture(TransactionDetails.getDefaultInstance());
            }
            int limit = (int) Math.min(end, asked.limit());
            Span page = new Span(asked.from(), asked.to(), asked.unconfirmed(), false, end - limit, limit);
            return node.wallet().transactions(page)
                    .thenApply(transactions -> WalletMessages.transactions(transactions.reversed(), asked.offset()));
        });
    }

    /** Who asks for all, and they are too many, gets the latest: he may look whether a payment was made. */
    private CompletionStage<Span> span(GetTransactionsRequest request) {
        Span asked = WalletMessages.span(request);
        if (request.getIndexOffset() != 0 || request.getMaxTransactions() != 0) {
            return CompletableFuture.completedFuture(asked);
        }
        return node.wallet().count(asked.from(), asked.to(), asked.unconfirmed()).thenApply(all -> new Span(
                asked.from(), asked.to(), asked.unconfirmed(), false, Math.max(0, all - asked.limit()), asked.limit()));
    }

    @Override
    public void listUnspent(ListUnspentRequest request, StreamObserver<ListUnspentResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            WalletMessages.checkAccount(request.getAccount());
            var wanted = WalletMessages.confirmations(request.getMinConfs(), request.getMaxConfs());
            return node.wallet().unspent().thenApply(coins -> coins.stream().filter(wanted).toList());
        }, coins -> ListUnspentResponse.newBuilder().addAllUtxos(WalletMessages.coins(coins)).build());
    }

    @Override
    public void disconnectPeer(DisconnectPeerRequest request, StreamObserver<DisconnectPeerResponse> caller) {
        Answers.one(caller, () -> node.network().disconnect(Requests.publicKey("pub_key", request.getPubKey())),
                done -> DisconnectPeerResponse.newBuilder().setStatus("disconnect initiated").build());
    }

    @Override
    public void signMessage(SignMessageRequest request, StreamObserver<SignMessageResponse> caller) {
        Answers.one(caller, () -> node.network().sign(LookupMessages.text(request.getMsg()), request.getSingleHash()),
                signature -> SignMessageResponse.newBuilder().setSignature(signature).build());
    }

    /** Valid is what a node of the network has signed, as lnd has it: anybody can make a key. */
    @Override
    public void verifyMessage(VerifyMessageRequest request, StreamObserver<VerifyMessageResponse> caller) {
        Answers.one(caller, () -> node.network().signer(LookupMessages.text(request.getMsg()), request.getSignature()),
                signer -> VerifyMessageResponse.newBuilder().setValid(signer.known())
                        .setPubkey(signer.nodeId().map(nodeId -> nodeId.toHex()).orElse("")).build());
    }
}
