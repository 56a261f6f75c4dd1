package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.CloseUpdate;
import lnhub.ops.hubrpc.ChannelBalancesMsatRequest;
import lnhub.ops.hubrpc.ChannelBalancesMsatResponse;
import lnhub.ops.hubrpc.CommitVersionRequest;
import lnhub.ops.hubrpc.CommitVersionResponse;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.MembersRequest;
import lnhub.ops.hubrpc.MembersResponse;
import lnhub.ops.hubrpc.MetricsRequest;
import lnhub.ops.hubrpc.MetricsResponse;
import lnhub.ops.hubrpc.PendingClaimsRequest;
import lnhub.ops.hubrpc.PendingClaimsResponse;
import lnhub.ops.hubrpc.RotateMacaroonsRequest;
import lnhub.ops.hubrpc.RotateMacaroonsResponse;
import lnhub.ops.hubrpc.SendCoinsRequest;
import lnhub.ops.hubrpc.SendManyRequest;
import lnhub.ops.hubrpc.StatsRequest;
import lnhub.ops.hubrpc.StatsResponse;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CloseStatusUpdate;
import lnhub.ops.lnrpc.SendCoinsResponse;
import lnhub.ops.lnrpc.SendManyResponse;
import lnhub.ops.metrics.HubMetrics;

/** What lnd's API has no place for. */
final class HubService extends HubGrpc.HubImplBase {
    private final NodeApi node;
    private final HubMetrics metrics;
    private final Upgrades upgrades;
    private final MacaroonCalls macaroons;

    HubService(NodeApi node, HubMetrics metrics, Upgrades upgrades, MacaroonCalls macaroons) {
        this.node = node;
        this.metrics = metrics;
        this.upgrades = upgrades;
        this.macaroons = macaroons;
    }

    @Override
    public void stats(StatsRequest request, StreamObserver<StatsResponse> caller) {
        Answers.one(caller, node::counters, counters -> ProcessStats.now(request.getCollectGarbage(), counters));
    }

    @Override
    public void members(MembersRequest request, StreamObserver<MembersResponse> caller) {
        Answers.one(caller, node::members, members -> MemberMessages.all(members, upgrades));
    }

    @Override
    public void commitVersion(CommitVersionRequest request, StreamObserver<CommitVersionResponse> caller) {
        Answers.one(caller, upgrades::commit, commit -> CommitVersionResponse.newBuilder()
                .setClusterVersion(commit.clusterVersion()).setPreviousVersion(commit.previousVersion()).build());
    }

    @Override
    public void rotateMacaroons(RotateMacaroonsRequest request, StreamObserver<RotateMacaroonsResponse> caller) {
        Answers.one(caller, macaroons::rotate, Function.identity());
    }

    @Override
    public void metrics(MetricsRequest request, StreamObserver<MetricsResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedFuture(metrics.scrape()),
                text -> MetricsResponse.newBuilder().setText(text).build());
    }

    @Override
    public void channelBalancesMsat(ChannelBalancesMsatRequest request,
            StreamObserver<ChannelBalancesMsatResponse> caller) {
        Answers.one(caller, node::channels, ChannelMessages::exactBalances);
    }

    @Override
    public void sendCoins(SendCoinsRequest request, StreamObserver<SendCoinsResponse> caller) {
        Answers.one(caller, () -> TransactionService.send(node, request.getPayment(), name(request.getRequestId())),
                txid -> SendCoinsResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    @Override
    public void sendMany(SendManyRequest request, StreamObserver<SendManyResponse> caller) {
        Answers.one(caller,
                () -> TransactionService.sendMany(node, request.getPayment(), name(request.getRequestId())),
                txid -> SendManyResponse.newBuilder().setTxid(Messages.txid(txid)).build());
    }

    /** Who calls these, and not lnd's, relies on being able to repeat them. */
    private static String name(String requestId) {
        if (requestId.isBlank()) {
            throw Requests.invalid("nothing was paid: without a request_id in it the request would pay again when it"
                    + " is repeated");
        }
        return requestId;
    }

    @Override
    public void closeTrustingImport(CloseChannelRequest request, StreamObserver<CloseStatusUpdate> caller) {
        Answers.<CloseUpdate, CloseStatusUpdate>many(caller, updates -> node.closeChannel(
                ChannelRequests.close(request, Requests.knownFeeWithin(node)).trustingImport(), updates),
                update -> Optional.of(ChannelMessages.closing(update)));
    }

    @Override
    public void pendingClaims(PendingClaimsRequest request, StreamObserver<PendingClaimsResponse> caller) {
        Answers.one(caller, () -> node.info().thenCombine(node.pendingChannels(),
                (info, pending) -> PendingMessages.claims(pending, info.blockHeight(),
                        node.wallet().feeWithin(1).leastPerKw())), Function.identity());
    }
}
