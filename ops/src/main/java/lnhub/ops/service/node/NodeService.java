package lnhub.ops.service.node;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import lnhub.actors.rpc.MemberQueries;
import lnhub.actors.rpc.NodeQueries;
import lnhub.actors.services.Refusals;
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
public record NodeService(NodeQueries node, MemberQueries members, HubMetrics metrics, ProcessControl process,
        Runnable stop) implements RpcService {
    static final int LND_MINOR = 22;
    /** Services that lnd has only when it was built with a tag of their name. Its tools check for these tags. */
    private static final Set<String> OPTIONAL = Set.of("autopilotrpc", "chainrpc", "invoicesrpc", "peersrpc",
            "signrpc", "walletrpc", "watchtowerrpc", "wtclientrpc");

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getGetInfoMethod(), this::getInfo);
        rpcs.immediate(LightningGrpc.getDebugLevelMethod(), this::debugLevel);
        rpcs.streaming(LightningGrpc.getStopDaemonMethod(), this::stopDaemon);
        rpcs.immediate(VersionerGrpc.getGetVersionMethod(), this::getVersion);
        rpcs.immediate(HubGrpc.getStatsMethod(), this::stats);
        rpcs.unary(HubGrpc.getMembersMethod(), this::members);
        rpcs.unary(HubGrpc.getCommitVersionMethod(), this::commitVersion);
        rpcs.immediate(HubGrpc.getMetricsMethod(), this::metrics);
    }

    private CompletionStage<GetInfoResponse> getInfo(GetInfoRequest request) {
        return node.info().thenApply(NodeMessages::info);
    }

    /** Of the process that is asked, until it ends. */
    private DebugLevelResponse debugLevel(DebugLevelRequest request) {
        Requests.refuse(request);
        try {
            return DebugLevelResponse.newBuilder().setSubSystems(request.getShow()
                    ? String.join(" ", process.log().subsystems()) : process.log().set(request.getLevelSpec())).build();
        } catch (IllegalArgumentException unknown) {
            throw Refusals.invalid(unknown.getMessage());
        }
    }

    /** Answers first, since the server stops with the node. */
    private void stopDaemon(StopRequest request, StreamObserver<StopResponse> caller) {
        caller.onNext(StopResponse.newBuilder().setStatus("shutdown initiated, check logs for progress").build());
        caller.onCompleted();
        stop.run();
    }

    /** The numbers are those of the lnd whose API this is. No commit is given: clients look that up among lnd's. */
    private Version getVersion(VersionRequest request) {
        List<String> buildTags = UnknownMethods.SERVICES.stream()
                .map(service -> service.getName().replaceAll("\\..*", "")).filter(OPTIONAL::contains).distinct()
                .sorted().toList();
        return Version.newBuilder().setVersion(node.facts().version()).setAppMinor(LND_MINOR)
                .addAllBuildTags(buildTags).build();
    }

    private StatsResponse stats(StatsRequest request) {
        return ProcessStats.now(request.getCollectGarbage(), node.journalWrites());
    }

    private CompletionStage<MembersResponse> members(MembersRequest request) {
        return members.list().thenApply(all -> NodeMessages.members(all, process.upgrades()));
    }

    private CompletionStage<CommitVersionResponse> commitVersion(CommitVersionRequest request) {
        return process.upgrades().commit().thenApply(commit -> CommitVersionResponse.newBuilder()
                .setClusterVersion(commit.clusterVersion()).setPreviousVersion(commit.previousVersion()).build());
    }

    private MetricsResponse metrics(MetricsRequest request) {
        return MetricsResponse.newBuilder().setText(metrics.scrape()).build();
    }
}
