package lnhub.ops.service.router;

import java.util.concurrent.CompletionStage;
import lnhub.actors.payment.MissionControl;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.routerrpc.GetMissionControlConfigRequest;
import lnhub.ops.routerrpc.GetMissionControlConfigResponse;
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
import lnhub.protocol.crypto.PublicKey;

/** What payments have taught the node about other nodes' channels. */
public record MissionControlService(MissionControl missionControl) implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(RouterGrpc.getQueryMissionControlMethod(), this::queryMissionControl);
        rpcs.unary(RouterGrpc.getResetMissionControlMethod(), this::resetMissionControl);
        rpcs.unary(RouterGrpc.getXImportMissionControlMethod(), this::xImportMissionControl);
        rpcs.unary(RouterGrpc.getQueryProbabilityMethod(), this::queryProbability);
        rpcs.immediate(RouterGrpc.getGetMissionControlConfigMethod(), this::getMissionControlConfig);
        rpcs.immediate(RouterGrpc.getSetMissionControlConfigMethod(), this::setMissionControlConfig);
    }

    private CompletionStage<QueryMissionControlResponse> queryMissionControl(QueryMissionControlRequest request) {
        return missionControl.pairs().thenApply(pairs -> QueryMissionControlResponse.newBuilder()
                .addAllPairs(pairs.stream().map(MissionControlMessages::pair).toList()).build());
    }

    private CompletionStage<ResetMissionControlResponse> resetMissionControl(ResetMissionControlRequest request) {
        return missionControl.reset().thenApply(_ -> ResetMissionControlResponse.getDefaultInstance());
    }

    private CompletionStage<XImportMissionControlResponse> xImportMissionControl(XImportMissionControlRequest request) {
        if (request.getPairsCount() == 0) {
            throw Refusals.invalid("at least one pair required for import");
        }
        return missionControl.importPairs(
                request.getPairsList().stream().map(MissionControlMessages::toImport).toList(), request.getForce())
                .thenApply(_ -> XImportMissionControlResponse.getDefaultInstance());
    }

    private CompletionStage<QueryProbabilityResponse> queryProbability(QueryProbabilityRequest request) {
        PublicKey from = Requests.publicKey("from_node", request.getFromNode());
        PublicKey to = Requests.publicKey("to_node", request.getToNode());
        long amountMsat = Requests.amountMsat("amt_msat", 0, request.getAmtMsat());
        return missionControl.history(from, to).thenApply(history -> QueryProbabilityResponse.newBuilder()
                .setProbability(missionControl.probability(history, amountMsat))
                .setHistory(MissionControlMessages.history(history)).build());
    }

    private GetMissionControlConfigResponse getMissionControlConfig(GetMissionControlConfigRequest request) {
        return GetMissionControlConfigResponse.newBuilder().setConfig(MissionControlMessages.config()).build();
    }

    /** Some tools set what they have read. */
    private SetMissionControlConfigResponse setMissionControlConfig(SetMissionControlConfigRequest request) {
        MissionControlMessages.requireSame(request.getConfig());
        return SetMissionControlConfigResponse.getDefaultInstance();
    }
}
