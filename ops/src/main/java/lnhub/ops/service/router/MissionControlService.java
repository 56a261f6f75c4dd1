package lnhub.ops.service.router;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.ExperienceApi;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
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

/** What payments have taught the node about other nodes' channels. */
public final class MissionControlService implements RpcService {
    private final ExperienceApi missionControl;

    public MissionControlService(ExperienceApi missionControl) {
        this.missionControl = missionControl;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(RouterGrpc.getQueryMissionControlMethod(), this::queryMissionControl);
        rpcs.streaming(RouterGrpc.getResetMissionControlMethod(), this::resetMissionControl);
        rpcs.streaming(RouterGrpc.getXImportMissionControlMethod(), this::xImportMissionControl);
        rpcs.streaming(RouterGrpc.getQueryProbabilityMethod(), this::queryProbability);
        rpcs.streaming(RouterGrpc.getGetMissionControlConfigMethod(), this::getMissionControlConfig);
        rpcs.streaming(RouterGrpc.getSetMissionControlConfigMethod(), this::setMissionControlConfig);
    }

    private void queryMissionControl(QueryMissionControlRequest request,
            StreamObserver<QueryMissionControlResponse> caller) {
        Answers.one(caller, () -> missionControl.pairs(), MissionControlMessages::pairs);
    }

    private void resetMissionControl(ResetMissionControlRequest request,
            StreamObserver<ResetMissionControlResponse> caller) {
        Answers.one(caller, () -> missionControl.forget(), done -> ResetMissionControlResponse.getDefaultInstance());
    }

    private void xImportMissionControl(XImportMissionControlRequest request,
            StreamObserver<XImportMissionControlResponse> caller) {
        Answers.one(caller, () -> missionControl.learn(MissionControlMessages.toLearn(request), request.getForce()),
                done -> XImportMissionControlResponse.getDefaultInstance());
    }

    private void queryProbability(QueryProbabilityRequest request, StreamObserver<QueryProbabilityResponse> caller) {
        Answers.one(caller, () -> missionControl.chance(Requests.publicKey("from_node", request.getFromNode()),
                Requests.publicKey("to_node", request.getToNode()),
                Requests.amountMsat("amt_msat", 0, request.getAmtMsat())), MissionControlMessages::chance);
    }

    private void getMissionControlConfig(GetMissionControlConfigRequest request,
            StreamObserver<GetMissionControlConfigResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(config()),
                config -> GetMissionControlConfigResponse.newBuilder().setConfig(config).build());
    }

    private MissionControlConfig config() {
        return MissionControlMessages.config(missionControl.parameters());
    }

    /** Some tools set what they have read. */
    private void setMissionControlConfig(SetMissionControlConfigRequest request,
            StreamObserver<SetMissionControlConfigResponse> caller) {
        Answers.one(caller, () -> {
            MissionControlMessages.requireSame(request.getConfig(), config());
            return CompletableFuture.completedStage(null);
        }, done -> SetMissionControlConfigResponse.getDefaultInstance());
    }
}
