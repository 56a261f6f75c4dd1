package lnhub.ops.service.forwarding;

import java.util.List;
import java.util.Optional;
import lnhub.actors.api.ChannelFee;
import lnhub.actors.api.FeeReport;
import lnhub.actors.api.Forward;
import lnhub.actors.api.PolicyUpdate;
import lnhub.actors.api.RoutingApi.InboundFee;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.ChannelFeeReport;
import lnhub.ops.lnrpc.FeeReportResponse;
import lnhub.ops.lnrpc.ForwardingEvent;
import lnhub.ops.lnrpc.ForwardingHistoryResponse;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.ops.service.channels.ChannelMessages;
import lnhub.protocol.transactions.OutPoint;

/** Forwards, policies and fees in lnd's messages. */
public final class ForwardingMessages {
    private ForwardingMessages() {
    }

    static FeeReportResponse fees(FeeReport report) {
        return FeeReportResponse.newBuilder()
                .addAllChannelFees(report.channels().stream().map(ForwardingMessages::fee).toList())
                .setDayFeeSum(report.dayFeesMsat() / 1000).setWeekFeeSum(report.weekFeesMsat() / 1000)
                .setMonthFeeSum(report.monthFeesMsat() / 1000).build();
    }

    private static ChannelFeeReport fee(ChannelFee fee) {
        return ChannelFeeReport.newBuilder().setChanId(ChannelMessages.chanId(fee.shortChannelId()))
                .setChannelPoint(Messages.outPoint(fee.channelPoint())).setBaseFeeMsat(fee.feeBaseMsat())
                .setFeePerMil(fee.feeProportionalMillionths())
                .setFeeRate(fee.feeProportionalMillionths() / 1_000_000.0)
                .setInboundBaseFeeMsat(fee.inbound().baseMsat())
                .setInboundFeePerMil(fee.inbound().proportionalMillionths()).build();
    }

    /** @param offset that was asked for: the answer says where the next page starts */
    static ForwardingHistoryResponse history(List<Forward> forwards, long offset) {
        return ForwardingHistoryResponse.newBuilder()
                .addAllForwardingEvents(forwards.stream().map(ForwardingMessages::forward).toList())
                .setLastOffsetIndex((int) (offset + forwards.size())).build();
    }

    private static ForwardingEvent forward(Forward forward) {
        long feeMsat = forward.amountInMsat() - forward.amountOutMsat();
        return ForwardingEvent.newBuilder().setTimestamp(forward.settled().getEpochSecond())
                .setTimestampNs(Messages.nanos(forward.settled()))
                .setChanIdIn(forward.incoming().value()).setChanIdOut(forward.outgoing().value())
                .setIncomingHtlcId(forward.incomingHtlcId())
                .setAmtIn(forward.amountInMsat() / 1000).setAmtOut(forward.amountOutMsat() / 1000)
                .setAmtInMsat(forward.amountInMsat()).setAmtOutMsat(forward.amountOutMsat())
                .setFee(feeMsat / 1000).setFeeMsat(feeMsat).build();
    }

    private static final long MAX_FEE_MSAT = 0xFFFF_FFFFL;

    static Optional<OutPoint> scope(PolicyUpdateRequest request) {
        return switch (request.getScopeCase()) {
            case GLOBAL -> Optional.empty();
            case CHAN_POINT -> Optional.of(Requests.outPoint(request.getChanPoint()));
            case SCOPE_NOT_SET -> throw Requests.invalid("either global or chan_point must be set");
        };
    }

    static PolicyUpdate policy(PolicyUpdateRequest request) {
        Requests.refuse(request, "create_missing_edge");
        if (request.getFeeRate() != 0 && request.getFeeRatePpm() != 0) {
            throw Requests.invalid("fee_rate and fee_rate_ppm are mutually exclusive");
        }
        if (!Double.isFinite(request.getFeeRate())) {
            throw Requests.invalid("the fee rate must be a number, and is " + request.getFeeRate());
        }
        long ppm = request.getFeeRatePpm() != 0 ? Integer.toUnsignedLong(request.getFeeRatePpm())
                : Math.round(request.getFeeRate() * 1_000_000);
        if (request.getBaseFeeMsat() < 0 || request.getBaseFeeMsat() > MAX_FEE_MSAT || ppm < 0 || ppm > MAX_FEE_MSAT) {
            throw Requests.invalid("base_fee_msat and the fee rate in millionths must be 0 to " + MAX_FEE_MSAT);
        }
        int delta = Requests.within("time_lock_delta", Integer.toUnsignedLong(request.getTimeLockDelta()), 1, 0xFFFF);
        boolean minimum = request.getMinHtlcMsatSpecified();
        return new PolicyUpdate(request.getBaseFeeMsat(), ppm, delta,
                minimum ? Optional.of(Requests.amountMsat("min_htlc_msat", 0, request.getMinHtlcMsat()))
                        : Optional.empty(),
                request.getMaxHtlcMsat() == 0 ? Optional.empty()
                        : Optional.of(Requests.amountMsat("max_htlc_msat", 0, request.getMaxHtlcMsat())),
                request.hasInboundFee() ? Optional.of(new InboundFee(request.getInboundFee().getBaseFeeMsat(),
                        request.getInboundFee().getFeeRatePpm())) : Optional.empty());
    }
}
