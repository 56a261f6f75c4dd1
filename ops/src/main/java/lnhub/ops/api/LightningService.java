package lnhub.ops.api;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.CloseUpdate;
import lnhub.actors.api.NodeApi.ForwardingQuery;
import lnhub.actors.api.NodeApi.OpenUpdate;
import lnhub.actors.api.NodeApi.PolicyFailure;
import lnhub.ops.lnrpc.AddInvoiceResponse;
import lnhub.ops.lnrpc.AddressType;
import lnhub.ops.lnrpc.BakeMacaroonRequest;
import lnhub.ops.lnrpc.BakeMacaroonResponse;
import lnhub.ops.lnrpc.ChannelAcceptRequest;
import lnhub.ops.lnrpc.ChannelAcceptResponse;
import lnhub.ops.lnrpc.ChannelBalanceRequest;
import lnhub.ops.lnrpc.ChannelBalanceResponse;
import lnhub.ops.lnrpc.ChannelGraph;
import lnhub.ops.lnrpc.ChannelGraphRequest;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.CheckMacPermRequest;
import lnhub.ops.lnrpc.CheckMacPermResponse;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CloseStatusUpdate;
import lnhub.ops.lnrpc.ClosedChannelsRequest;
import lnhub.ops.lnrpc.ClosedChannelsResponse;
import lnhub.ops.lnrpc.ConnectPeerRequest;
import lnhub.ops.lnrpc.ConnectPeerResponse;
import lnhub.ops.lnrpc.DebugLevelRequest;
import lnhub.ops.lnrpc.DebugLevelResponse;
import lnhub.ops.lnrpc.DeleteMacaroonIDRequest;
import lnhub.ops.lnrpc.DeleteMacaroonIDResponse;
import lnhub.ops.lnrpc.FailedUpdate;
import lnhub.ops.lnrpc.FeeReportRequest;
import lnhub.ops.lnrpc.FeeReportResponse;
import lnhub.ops.lnrpc.ForwardingHistoryRequest;
import lnhub.ops.lnrpc.ForwardingHistoryResponse;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.ListChannelsResponse;
import lnhub.ops.lnrpc.ListMacaroonIDsRequest;
import lnhub.ops.lnrpc.ListMacaroonIDsResponse;
import lnhub.ops.lnrpc.ListPeersRequest;
import lnhub.ops.lnrpc.ListPeersResponse;
import lnhub.ops.lnrpc.ListPermissionsRequest;
import lnhub.ops.lnrpc.ListPermissionsResponse;
import lnhub.ops.lnrpc.NetworkInfo;
import lnhub.ops.lnrpc.NetworkInfoRequest;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.NewAddressResponse;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.PayReq;
import lnhub.ops.lnrpc.PayReqString;
import lnhub.ops.lnrpc.PaymentHash;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.lnrpc.PendingChannelsResponse;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.ops.lnrpc.PolicyUpdateResponse;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import lnhub.ops.lnrpc.QueryRoutesResponse;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendCoinsResponse;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.lnrpc.SendManyResponse;
import lnhub.ops.lnrpc.StopRequest;
import lnhub.ops.lnrpc.StopResponse;
import lnhub.ops.lnrpc.UpdateFailure;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.lnrpc.WalletBalanceResponse;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.OnionNames;

/** lnd's main service: every method reads its request, asks the node, and writes the answer. */
final class LightningService extends BackupService {
    private static final int DEFAULT_PAGE = 100;
    private static final int MAX_PAGE = 50_000;
    private static final int DEFAULT_CONNECT_SECONDS = 30;
    /** The transport gives Tor a minute, and init follows. */
    private static final long DEFAULT_ONION_CONNECT_SECONDS = 90;

    private final NodeApi node;
    private final MacaroonCalls macaroons;
    private final OpenStreams streams;
    private final ProcessControl.Log log;

    LightningService(NodeApi node, MacaroonCalls macaroons, OpenStreams streams, ProcessControl.Log log) {
        super(node, streams);
        this.node = node;
        this.macaroons = macaroons;
        this.streams = streams;
        this.log = log;
    }

    @Override
    public void getInfo(GetInfoRequest request, StreamObserver<GetInfoResponse> caller) {
        Answers.one(caller, node::info, NodeMessages::info);
    }

    @Override
    public void newAddress(NewAddressRequest request, StreamObserver<NewAddressResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "account");
            AddressType type = request.getType();
            if (type == AddressType.NESTED_PUBKEY_HASH || type == AddressType.UNUSED_NESTED_PUBKEY_HASH
                    || type == AddressType.UNRECOGNIZED) {
                throw Requests.invalid("type must be WITNESS_PUBKEY_HASH (p2wkh) or TAPROOT_PUBKEY (p2tr), got "
                        + type);
            }
            return type == AddressType.TAPROOT_PUBKEY || type == AddressType.UNUSED_TAPROOT_PUBKEY
                    ? node.wallet().newTaprootAddress() : node.newAddress();
        }, address -> NewAddressResponse.newBuilder().setAddress(address).build());
    }

    @Override
    public void walletBalance(WalletBalanceRequest request, StreamObserver<WalletBalanceResponse> caller) {
        Answers.one(caller, () -> {
            NodeMessages.checkAccount(request);
            return node.walletBalance();
        }, NodeMessages::balance);
    }

    @Override
    public void sendCoins(SendCoinsRequest request, StreamObserver<SendCoinsResponse> caller) {
        Answers.one(caller, () -> TransactionService.send(node, request, ""),
                txid -> SendCoinsResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    @Override
    public void sendMany(SendManyRequest request, StreamObserver<SendManyResponse> caller) {
        Answers.one(caller, () -> TransactionService.sendMany(node, request, ""),
                txid -> SendManyResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    @Override
    public void connectPeer(ConnectPeerRequest request, StreamObserver<ConnectPeerResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            String[] address = Requests.hostAndPort(request.getAddr().getHost());
            if (address[0].isEmpty()) {
                throw Requests.invalid("addr.host must be host or host:port");
            }
            long usual = OnionNames.isOnion(address[0]) ? DEFAULT_ONION_CONNECT_SECONDS : DEFAULT_CONNECT_SECONDS;
            long seconds = request.getTimeout() == 0 ? usual : request.getTimeout();
            return node.connect(Requests.publicKey("addr.pubkey", request.getAddr().getPubkey()), address[0],
                    Requests.port(address[1]), Duration.ofSeconds(Requests.within("timeout", seconds, 1, 600)),
                    request.getPerm());
        }, done -> ConnectPeerResponse.newBuilder()
                .setStatus("connection to " + request.getAddr().getPubkey() + "@" + request.getAddr().getHost()
                        + " initiated").build());
    }

    @Override
    public void listPeers(ListPeersRequest request, StreamObserver<ListPeersResponse> caller) {
        Answers.one(caller, node::peers, NodeMessages::peers);
    }

    /** Answers as soon as the funding is published; the channel goes on opening by itself. */
    @Override
    public void openChannelSync(OpenChannelRequest request, StreamObserver<ChannelPoint> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "funding_shim");
            var funding = new ChannelRequests.Funding();
            NodeApi.Subscription opening = ChannelRequests.open(node, request, funding);
            ((ServerCallStreamObserver<ChannelPoint>) caller).setOnCancelHandler(opening::cancel);
            return funding.whenComplete((done, failure) -> opening.cancel());
        }, Messages::channelPoint);
    }

    @Override
    public void openChannel(OpenChannelRequest request, StreamObserver<OpenStatusUpdate> caller) {
        Answers.<OpenUpdate, OpenStatusUpdate>many(caller, updates -> FundingService.open(node, request, updates),
                update -> Optional.of(FundingService.named(request, ChannelMessages.opening(update))));
    }

    @Override
    public void closeChannel(CloseChannelRequest request, StreamObserver<CloseStatusUpdate> caller) {
        Answers.<CloseUpdate, CloseStatusUpdate>many(caller,
                updates -> node.closeChannel(ChannelRequests.close(request, Requests.knownFeeWithin(node)), updates),
                update -> Optional.of(ChannelMessages.closing(update)));
    }

    @Override
    public StreamObserver<ChannelAcceptResponse> channelAcceptor(StreamObserver<ChannelAcceptRequest> caller) {
        return AcceptorCall.begin(node.acceptors(), streams, caller);
    }

    @Override
    public void listChannels(ListChannelsRequest request, StreamObserver<ListChannelsResponse> caller) {
        Answers.one(caller, () -> {
            var filter = ChannelMessages.filter(request);
            return node.channels().thenApply(channels -> ChannelMessages.list(channels, filter))
                    .thenCompose(response -> ChannelMemos.in(response, node.openings()));
        }, response -> request.getPeerAliasLookup() ? PeerAliases.in(response, node.network()) : response);
    }

    @Override
    public void pendingChannels(PendingChannelsRequest request, StreamObserver<PendingChannelsResponse> caller) {
        Answers.one(caller, () -> node.info().thenCombine(node.pendingChannels(),
                (info, pending) -> PendingMessages.pending(pending, info.blockHeight(), request.getIncludeRawTx()))
                .thenCombine(node.channels(), (response, open) -> response.toBuilder().addAllPendingSplices(
                        open.stream().flatMap(channel -> SpliceService.pending(channel).stream()).toList()).build())
                .thenCompose(response -> ChannelMemos.in(response, node.openings())), response -> response);
    }

    @Override
    public void closedChannels(ClosedChannelsRequest request, StreamObserver<ClosedChannelsResponse> caller) {
        Answers.one(caller, node::closedChannels, channels -> PendingMessages.closed(channels, request));
    }

    @Override
    public void channelBalance(ChannelBalanceRequest request, StreamObserver<ChannelBalanceResponse> caller) {
        Answers.one(caller, () -> node.channels().thenCombine(node.pendingChannels(), PendingMessages::balance),
                response -> response);
    }

    @Override
    public void addInvoice(Invoice request, StreamObserver<AddInvoiceResponse> caller) {
        Answers.one(caller, () -> node.addInvoice(InvoiceMessages.toAdd(request)), InvoiceMessages::added);
    }

    @Override
    public void lookupInvoice(PaymentHash request, StreamObserver<Invoice> caller) {
        Answers.one(caller, () -> node.lookupInvoice(InvoiceMessages.paymentHash(request)), InvoiceMessages::invoice);
    }

    @Override
    public void decodePayReq(PayReqString request, StreamObserver<PayReq> caller) {
        Answers.one(caller, () -> node.decodePayReq(request.getPayReq()), InvoiceMessages::decoded);
    }

    @Override
    public void describeGraph(ChannelGraphRequest request, StreamObserver<ChannelGraph> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request, "include_auth_proof");
            return node.describeGraph();
        }, GraphMessages::graph);
    }

    @Override
    public void getNetworkInfo(NetworkInfoRequest request, StreamObserver<NetworkInfo> caller) {
        Answers.one(caller, node::describeGraph, GraphMessages::network);
    }

    @Override
    public void queryRoutes(QueryRoutesRequest request, StreamObserver<QueryRoutesResponse> caller) {
        Answers.one(caller, () -> node.queryRoutes(PaymentMessages.toQuery(request)),
                routes -> RouteMessages.found(routes, request.getDestCustomRecordsMap()));
    }

    @Override
    public void feeReport(FeeReportRequest request, StreamObserver<FeeReportResponse> caller) {
        Answers.one(caller, node::feeReport, GraphMessages::fees);
    }

    @Override
    public void updateChannelPolicy(PolicyUpdateRequest request, StreamObserver<PolicyUpdateResponse> caller) {
        Answers.one(caller, () -> node.updatePolicy(ChannelRequests.scope(request), ChannelRequests.policy(request)),
                failures -> PolicyUpdateResponse.newBuilder()
                        .addAllFailedUpdates(failures.stream().map(LightningService::failedUpdate).toList()).build());
    }

    private static FailedUpdate failedUpdate(PolicyFailure failure) {
        return FailedUpdate.newBuilder().setReason(UpdateFailure.UPDATE_FAILURE_INTERNAL_ERR)
                .setUpdateError(failure.reason())
                .setOutpoint(OutPoint.newBuilder().setTxidBytes(Messages.bytes(failure.channelPoint().txid()))
                        .setTxidStr(Messages.txid(failure.channelPoint().txid()))
                        .setOutputIndex(failure.channelPoint().index()))
                .build();
    }

    /** Who asks for more than a page gets a page, and goes on from its last offset. */
    @Override
    public void forwardingHistory(ForwardingHistoryRequest request,
            StreamObserver<ForwardingHistoryResponse> caller) {
        long offset = Integer.toUnsignedLong(request.getIndexOffset());
        Answers.one(caller, () -> {
            Requests.refuse(request);
            long limit = request.getNumMaxEvents() == 0 ? DEFAULT_PAGE
                    : Math.min(Integer.toUnsignedLong(request.getNumMaxEvents()), MAX_PAGE);
            Instant end = request.getEndTime() == 0 ? Instant.now() : instant("end_time", request.getEndTime());
            return node.forwardingHistory(new ForwardingQuery(instant("start_time", request.getStartTime()), end,
                    offset, (int) limit, channels(request.getIncomingChanIdsList()),
                    channels(request.getOutgoingChanIdsList())));
        }, page -> {
            ForwardingHistoryResponse history = GraphMessages.history(page.forwards(), offset);
            return request.getPeerAliasLookup() ? PeerAliases.in(history, page.closedAliases(), node.network())
                    : history;
        });
    }

    private static Set<ShortChannelId> channels(List<Long> ids) {
        return ids.stream().map(ShortChannelId::new).collect(Collectors.toSet());
    }

    private static Instant instant(String name, long seconds) {
        if (seconds < 0 || seconds > 0xFFFF_FFFFL) {
            throw Requests.invalid(name + " must be seconds since 1970, got " + Long.toUnsignedString(seconds));
        }
        return Instant.ofEpochSecond(seconds);
    }

    @Override
    public void bakeMacaroon(BakeMacaroonRequest request, StreamObserver<BakeMacaroonResponse> caller) {
        Answers.one(caller, () -> macaroons.bake(request), baked -> baked);
    }

    @Override
    public void listMacaroonIDs(ListMacaroonIDsRequest request, StreamObserver<ListMacaroonIDsResponse> caller) {
        Answers.one(caller, macaroons::ids, ids -> ids);
    }

    @Override
    public void deleteMacaroonID(DeleteMacaroonIDRequest request, StreamObserver<DeleteMacaroonIDResponse> caller) {
        Answers.one(caller, () -> macaroons.delete(request.getRootKeyId()), deleted -> deleted);
    }

    @Override
    public void listPermissions(ListPermissionsRequest request, StreamObserver<ListPermissionsResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(MacaroonCalls.permissions()), all -> all);
    }

    @Override
    public void checkMacaroonPermissions(CheckMacPermRequest request, StreamObserver<CheckMacPermResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(macaroons.check(request)), checked -> checked);
    }

    /** Of the process that is asked, until it ends. */
    @Override
    public void debugLevel(DebugLevelRequest request, StreamObserver<DebugLevelResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            try {
                return CompletableFuture.completedStage(
                        request.getShow() ? String.join(" ", log.subsystems()) : log.set(request.getLevelSpec()));
            } catch (IllegalArgumentException unknown) {
                throw Requests.invalid(unknown.getMessage());
            }
        }, levels -> DebugLevelResponse.newBuilder().setSubSystems(levels).build());
    }

    /** Answers first: once the node stops there is nobody left to. */
    @Override
    public void stopDaemon(StopRequest request, StreamObserver<StopResponse> caller) {
        CompletionStage<Void> answered = CompletableFuture.completedStage(null);
        Answers.one(caller, () -> answered,
                done -> StopResponse.newBuilder().setStatus("shutdown initiated, check logs for progress").build());
        node.stop();
    }
}
