package lnhub.ops.service.node;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.rpc.MemberQueries;
import lnhub.actors.rpc.NodeQueries;
import lnhub.ops.api.Answers;
import lnhub.ops.api.ProcessControl;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.api.UnknownMethods;
import lnhub.ops.hubrpc.CommitVersionRequest;
import lnhub.ops.hubrpc.CommitVersionResponse;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.MembersRequest;
import lnhub.ops.hubrpc.MembersResponse;
import lnhub.ops.hubrpc.MetricsRequest;
import lnhub.ops.hubrpc.MetricsResponse;
import lnhub.ops.hubrpc.StatsRequest;
import lnhub.ops.hubrpc.StatsResponse;
import lnhub.ops.lnrpc.DebugLevelRequest;
import lnhub.ops.lnrpc.DebugLevelResponse;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.StopRequest;
import lnhub.ops.lnrpc.StopResponse;
import lnhub.ops.metrics.HubMetrics;
import lnhub.ops.verrpc.Version;
import lnhub.ops.verrpc.VersionRequest;
import lnhub.ops.verrpc.VersionerGrpc;

/** The node and the process that answers. */
public final class NodeService implements RpcService {
    static final int LND_MINOR = 21;
    /**
     * Services that lnd has only when it was built with a tag of their name. Not signrpc, of which there is a part
     * only: Loop looks for that tag, and would begin swaps that it cannot sign for.
     */
    private static final Set<String> OPTIONAL = Set.of("autopilotrpc", "chainrpc", "invoicesrpc", "peersrpc",
            "walletrpc", "watchtowerrpc", "wtclientrpc");

    private final NodeQueries node;
    private final MemberQueries members;
    private final HubMetrics metrics;
    private final ProcessControl process;
    private final Runnable stop;

    public NodeService(NodeQueries node, MemberQueries members, HubMetrics metrics, ProcessControl process,
            Runnable stop) {
        this.node = node;
        this.members = members;
        this.metrics = metrics;
        this.process = process;
        this.stop = stop;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getGetInfoMethod(), this::getInfo);
        rpcs.streaming(LightningGrpc.getDebugLevelMethod(), this::debugLevel);
        rpcs.streaming(LightningGrpc.getStopDaemonMethod(), this::stopDaemon);
        rpcs.streaming(VersionerGrpc.getGetVersionMethod(), this::getVersion);
        rpcs.streaming(HubGrpc.getStatsMethod(), this::stats);
        rpcs.streaming(HubGrpc.getMembersMethod(), this::members);
        rpcs.streaming(HubGrpc.getCommitVersionMethod(), this::commitVersion);
        rpcs.streaming(HubGrpc.getMetricsMethod(), this::metrics);
    }

    private void getInfo(GetInfoRequest request, StreamObserver<GetInfoResponse> caller) {
        Answers.one(caller, node::info, NodeMessages::info);
    }

    /** Of the process that is asked, until it ends. */
    private void debugLevel(DebugLevelRequest request, StreamObserver<DebugLevelResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            try {
                return CompletableFuture.completedStage(
                        request.getShow() ? String.join(" ", process.log().subsystems()) : process.log().set(
                                request.getLevelSpec()));
            } catch (IllegalArgumentException unknown) {
                throw Requests.invalid(unknown.getMessage());
            }
        }, levels -> DebugLevelResponse.newBuilder().setSubSystems(levels).build());
    }

    /** Answers first: once the node stops there is nobody left to. */
    private void stopDaemon(StopRequest request, StreamObserver<StopResponse> caller) {
        CompletionStage<Void> answered = CompletableFuture.completedStage(null);
        Answers.one(caller, () -> answered,
                done -> StopResponse.newBuilder().setStatus("shutdown initiated, check logs for progress").build());
        stop.run();
    }

    private void getVersion(VersionRequest request, StreamObserver<Version> caller) {
        Answers.one(caller, node::info, info -> Version.newBuilder().setVersion(info.version()).setAppMinor(LND_MINOR)
                .addAllBuildTags(buildTags()).build());
    }

    private static List<String> buildTags() {
        return UnknownMethods.SERVICES.stream().map(service -> service.getName().replaceAll("\\..*", ""))
                .filter(OPTIONAL::contains).distinct().sorted().toList();
    }

    private void stats(StatsRequest request, StreamObserver<StatsResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(node.counters()),
                counters -> ProcessStats.now(request.getCollectGarbage(), counters));
    }

    private void members(MembersRequest request, StreamObserver<MembersResponse> caller) {
        Answers.one(caller, members::list, members -> MemberMessages.all(members, process.upgrades()));
    }

    private void commitVersion(CommitVersionRequest request, StreamObserver<CommitVersionResponse> caller) {
        Answers.one(caller, process.upgrades()::commit, commit -> CommitVersionResponse.newBuilder()
                .setClusterVersion(commit.clusterVersion()).setPreviousVersion(commit.previousVersion()).build());
    }

    private void metrics(MetricsRequest request, StreamObserver<MetricsResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedFuture(metrics.scrape()),
                text -> MetricsResponse.newBuilder().setText(text).build());
    }
}
