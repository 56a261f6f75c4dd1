package lnhub.ops.service.forwarding;

import io.grpc.stub.StreamObserver;
import lnhub.actors.api.PolicyFailure;
import lnhub.actors.rpc.PolicyCalls;
import lnhub.ops.api.Answers;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.FailedUpdate;
import lnhub.ops.lnrpc.FeeReportRequest;
import lnhub.ops.lnrpc.FeeReportResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.ops.lnrpc.PolicyUpdateResponse;
import lnhub.ops.lnrpc.UpdateFailure;
import lnhub.ops.routerrpc.ChanStatusAction;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.UpdateChanStatusRequest;
import lnhub.ops.routerrpc.UpdateChanStatusResponse;

/** The forwarding policies of our channels. */
public final class PolicyService implements RpcService {
    private final PolicyCalls policies;

    public PolicyService(PolicyCalls policies) {
        this.policies = policies;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getFeeReportMethod(), this::feeReport);
        rpcs.streaming(LightningGrpc.getUpdateChannelPolicyMethod(), this::updateChannelPolicy);
        rpcs.streaming(RouterGrpc.getUpdateChanStatusMethod(), this::updateChanStatus);
    }

    private void feeReport(FeeReportRequest request, StreamObserver<FeeReportResponse> caller) {
        Answers.one(caller, policies::report, ForwardingMessages::fees);
    }

    private void updateChannelPolicy(PolicyUpdateRequest request, StreamObserver<PolicyUpdateResponse> caller) {
        Answers.one(caller, () -> policies.update(ForwardingMessages.scope(request),
                ForwardingMessages.policy(request)),
                failures -> PolicyUpdateResponse.newBuilder()
                        .addAllFailedUpdates(failures.stream().map(PolicyService::failedUpdate).toList()).build());
    }

    private static FailedUpdate failedUpdate(PolicyFailure failure) {
        return FailedUpdate.newBuilder().setReason(UpdateFailure.UPDATE_FAILURE_INTERNAL_ERR)
                .setUpdateError(failure.reason())
                .setOutpoint(OutPoint.newBuilder().setTxidBytes(Messages.bytes(failure.channelPoint().txid()))
                        .setTxidStr(Messages.txid(failure.channelPoint().txid()))
                        .setOutputIndex(failure.channelPoint().index()))
                .build();
    }

    private void updateChanStatus(UpdateChanStatusRequest request, StreamObserver<UpdateChanStatusResponse> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            ChanStatusAction action = request.getAction();
            if (action == ChanStatusAction.UNRECOGNIZED) {
                throw Requests.invalid("action must be ENABLE, DISABLE or AUTO, got " + request.getActionValue());
            }
            return policies.announce(Requests.outPoint(request.getChanPoint()),
                    action == ChanStatusAction.DISABLE, action == ChanStatusAction.ENABLE);
        }, done -> UpdateChanStatusResponse.getDefaultInstance());
    }
}
