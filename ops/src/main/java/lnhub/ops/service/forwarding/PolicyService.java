package lnhub.ops.service.forwarding;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.PolicyUpdate;
import lnhub.actors.rpc.PolicyCalls;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.GetRejectHtlcRequest;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.RejectHtlc;
import lnhub.ops.lnrpc.ChannelFeeReport;
import lnhub.ops.lnrpc.FeeReportRequest;
import lnhub.ops.lnrpc.FeeReportResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.PartialPolicyUpdate;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.ops.lnrpc.PolicyUpdateResponse;
import lnhub.ops.lnrpc.UpdateFailure;
import lnhub.ops.routerrpc.ChanStatusAction;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.UpdateChanStatusRequest;
import lnhub.ops.routerrpc.UpdateChanStatusResponse;
import lnhub.protocol.transactions.OutPoint;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/** The forwarding policies of our channels. */
public record PolicyService(PolicyCalls policies) implements RpcService {
    private static final long MAX_FEE = 0xFFFF_FFFFL;
    private static final PartialPolicyUpdate ALL_MARKED = PartialPolicyUpdate.newBuilder().setBaseFeeMsat(true)
            .setFeeRate(true).setTimeLockDelta(true).build();

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getFeeReportMethod(), this::feeReport);
        rpcs.unary(LightningGrpc.getUpdateChannelPolicyMethod(), this::updateChannelPolicy);
        rpcs.unary(RouterGrpc.getUpdateChanStatusMethod(), this::updateChanStatus);
        rpcs.immediate(HubGrpc.getGetRejectHtlcMethod(), this::getRejectHtlc);
        rpcs.unary(HubGrpc.getSetRejectHtlcMethod(), this::setRejectHtlc);
    }

    private CompletionStage<FeeReportResponse> feeReport(FeeReportRequest request) {
        return policies.report().thenApply(report -> FeeReportResponse.newBuilder()
                .addAllChannelFees(report.channels().stream().map(PolicyService::fee).toList())
                .setDayFeeSum(report.dayFeesMsat() / 1000).setWeekFeeSum(report.weekFeesMsat() / 1000)
                .setMonthFeeSum(report.monthFeesMsat() / 1000).build());
    }

    private static ChannelFeeReport fee(NodeChannel channel) {
        RelayPolicy policy = channel.policy();
        return ChannelFeeReport.newBuilder().setChanId(channel.shortChannelId().value())
                .setChannelPoint(Messages.outPoint(channel.funding().outPoint())).setBaseFeeMsat(policy.feeBaseMsat())
                .setFeePerMil(policy.feeProportionalMillionths())
                .setFeeRate(policy.feeProportionalMillionths() / 1_000_000.0)
                .setInboundBaseFeeMsat(policy.inbound().baseMsat())
                .setInboundFeePerMil(policy.inbound().proportionalMillionths()).build();
    }

    private CompletionStage<PolicyUpdateResponse> updateChannelPolicy(PolicyUpdateRequest request) {
        Optional<OutPoint> scope = switch (request.getScopeCase()) {
            case GLOBAL -> Optional.empty();
            case CHAN_POINT -> Optional.of(Requests.outPoint(request.getChanPoint()));
            case SCOPE_NOT_SET -> throw Refusals.invalid("either global or chan_point must be set");
        };
        return policies.update(scope, update(request)).thenApply(failures -> {
            var response = PolicyUpdateResponse.newBuilder();
            failures.forEach((funding, reason) -> response.addFailedUpdatesBuilder().setUpdateError(reason)
                    .setReason(UpdateFailure.UPDATE_FAILURE_INTERNAL_ERR).getOutpointBuilder()
                    .setTxidBytes(Messages.bytes(funding.txid())).setTxidStr(Messages.txid(funding.txid()))
                    .setOutputIndex(funding.index()));
            return response.build();
        });
    }

    private static PolicyUpdate update(PolicyUpdateRequest request) {
        Requests.refuse(request, "create_missing_edge");
        Refusals.check(request.getFeeRate() == 0 || request.getFeeRatePpm() == 0,
                "fee_rate and fee_rate_ppm are mutually exclusive");
        Refusals.check(Double.isFinite(request.getFeeRate()),
                "the fee rate must be a number, and is " + request.getFeeRate());
        long base = request.getBaseFeeMsat();
        long ppm = request.getFeeRatePpm() != 0 ? Integer.toUnsignedLong(request.getFeeRatePpm())
                : Math.round(request.getFeeRate() * 1_000_000);
        Refusals.check(base >= 0 && base <= MAX_FEE && ppm >= 0 && ppm <= MAX_FEE,
                "base_fee_msat and the fee rate in millionths must be 0 to " + MAX_FEE);
        long delta = Integer.toUnsignedLong(request.getTimeLockDelta());
        PartialPolicyUpdate marked = request.hasPartialUpdate() ? request.getPartialUpdate() : ALL_MARKED;
        Requests.refuse(marked);
        requireMarked("base_fee_msat", marked.getBaseFeeMsat() || base == 0);
        requireMarked("fee_rate or fee_rate_ppm", marked.getFeeRate() || ppm == 0 && request.getFeeRate() == 0);
        requireMarked("time_lock_delta", marked.getTimeLockDelta() || delta == 0);
        return new PolicyUpdate(when(marked.getBaseFeeMsat(), base), when(marked.getFeeRate(), ppm),
                when(marked.getTimeLockDelta(), delta)
                        .map(blocks -> Requests.within("time_lock_delta", blocks, 1, 0xFFFF)),
                when(request.getMinHtlcMsatSpecified(), request.getMinHtlcMsat())
                        .map(msat -> Requests.amountMsat("min_htlc_msat", 0, msat)),
                when(request.getMaxHtlcMsat() != 0, request.getMaxHtlcMsat())
                        .map(msat -> Requests.amountMsat("max_htlc_msat", 0, msat)),
                when(request.hasInboundFee(), request.getInboundFee())
                        .map(fee -> new InboundFee(fee.getBaseFeeMsat(), fee.getFeeRatePpm())));
    }

    private static void requireMarked(String field, boolean markedOrZero) {
        Refusals.check(markedOrZero, field + " set but not marked in partial_update");
    }

    private static <T> Optional<T> when(boolean given, T value) {
        return given ? Optional.of(value) : Optional.empty();
    }

    private CompletionStage<UpdateChanStatusResponse> updateChanStatus(UpdateChanStatusRequest request) {
        Requests.refuse(request);
        ChanStatusAction action = request.getAction();
        Refusals.check(action != ChanStatusAction.UNRECOGNIZED,
                "action must be ENABLE, DISABLE or AUTO, got " + request.getActionValue());
        return policies.announce(Requests.outPoint(request.getChanPoint()), action == ChanStatusAction.DISABLE,
                action == ChanStatusAction.ENABLE).thenApply(_ -> UpdateChanStatusResponse.getDefaultInstance());
    }

    private RejectHtlc getRejectHtlc(GetRejectHtlcRequest request) {
        return RejectHtlc.newBuilder().setRejectHtlc(policies.rejectsHtlc()).build();
    }

    private CompletionStage<RejectHtlc> setRejectHtlc(RejectHtlc request) {
        Requests.refuse(request);
        return policies.rejectHtlc(request.getRejectHtlc()).thenApply(_ -> request);
    }
}
