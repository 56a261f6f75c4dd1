package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.NodeApi;
import lnhub.ops.routerrpc.GetMissionControlConfigRequest;
import lnhub.ops.routerrpc.GetMissionControlConfigResponse;
import lnhub.ops.routerrpc.MissionControlConfig;
import lnhub.ops.routerrpc.QueryMissionControlRequest;
import lnhub.ops.routerrpc.QueryMissionControlResponse;
import lnhub.ops.routerrpc.QueryProbabilityRequest;
import lnhub.ops.routerrpc.QueryProbabilityResponse;
import lnhub.ops.routerrpc.ResetMissionControlRequest;
import lnhub.ops.routerrpc.ResetMissionControlResponse;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.SetMissionControlConfigRequest;
import lnhub.ops.routerrpc.SetMissionControlConfigResponse;
import lnhub.ops.routerrpc.XImportMissionControlRequest;
import lnhub.ops.routerrpc.XImportMissionControlResponse;

/** The part of the router's service that is about what payments have taught the node. */
abstract class MissionControlService extends RouterGrpc.RouterImplBase {
    private final NodeApi node;

    MissionControlService(NodeApi node) {
        this.node = node;
    }

    @Override
    public void queryMissionControl(QueryMissionControlRequest request,
            StreamObserver<QueryMissionControlResponse> caller) {
        Answers.one(caller, () -> node.experience().pairs(), MissionControlMessages::pairs);
    }

    @Override
    public void resetMissionControl(ResetMissionControlRequest request,
            StreamObserver<ResetMissionControlResponse> caller) {
        Answers.one(caller, () -> node.experience().forget(), done -> ResetMissionControlResponse.getDefaultInstance());
    }

    @Override
    public void xImportMissionControl(XImportMissionControlRequest request,
            StreamObserver<XImportMissionControlResponse> caller) {
        Answers.one(caller, () -> node.experience().learn(MissionControlMessages.toLearn(request), request.getForce()),
                done -> XImportMissionControlResponse.getDefaultInstance());
    }

    @Override
    public void queryProbability(QueryProbabilityRequest request, StreamObserver<QueryProbabilityResponse> caller) {
        Answers.one(caller, () -> node.experience().chance(Requests.publicKey("from_node", request.getFromNode()),
                Requests.publicKey("to_node", request.getToNode()),
                Requests.amountMsat("amt_msat", 0, request.getAmtMsat())), MissionControlMessages::chance);
    }

    @Override
    public void getMissionControlConfig(GetMissionControlConfigRequest request,
            StreamObserver<GetMissionControlConfigResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(config()),
                config -> GetMissionControlConfigResponse.newBuilder().setConfig(config).build());
    }

    private MissionControlConfig config() {
        return MissionControlMessages.config(node.experience().parameters());
    }

    /** Some tools set what they have read. */
    @Override
    public void setMissionControlConfig(SetMissionControlConfigRequest request,
            StreamObserver<SetMissionControlConfigResponse> caller) {
        Answers.one(caller, () -> {
            MissionControlMessages.requireSame(request.getConfig(), config());
            return CompletableFuture.completedStage(null);
        }, done -> SetMissionControlConfigResponse.getDefaultInstance());
    }
}
