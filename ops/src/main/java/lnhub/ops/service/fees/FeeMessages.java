package lnhub.ops.service.fees;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import lnhub.actors.fees.FeeCalls;
import lnhub.actors.rpc.AliasQueries;
import lnhub.ops.hubrpc.ChannelFees;
import lnhub.ops.hubrpc.ExplainFeesResponse;
import lnhub.ops.hubrpc.FeeDecision;
import lnhub.ops.hubrpc.FeeFlow;
import lnhub.ops.hubrpc.FeeInputs;
import lnhub.ops.hubrpc.FeePolicy;
import lnhub.ops.hubrpc.FeeRebalance;
import lnhub.ops.hubrpc.FeeResult;
import lnhub.ops.hubrpc.FeeRule;
import lnhub.ops.hubrpc.FeeSample;
import lnhub.ops.hubrpc.ListFeesResponse;
import lnhub.persistence.tables.FeeHistory;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.fees.Flow;
import lnhub.routing.fees.Inputs;
import lnhub.routing.fees.PeerSignals;
import lnhub.routing.fees.Rebalance;
import lnhub.routing.forward.RelayPolicy;

/** The fee engine's state in the messages of fees.proto. */
public final class FeeMessages {
    private FeeMessages() {
    }

    static ListFeesResponse overview(FeeCalls.Overview overview, AliasQueries network) {
        FeeSettings settings = overview.settings();
        return ListFeesResponse.newBuilder().setMode(settings.mode().name().toLowerCase(Locale.ROOT))
                .setFloorPpm(settings.floorPpm()).setCeilingPpm(settings.ceilingPpm())
                .setLastRoundMs(overview.lastRoundMs())
                .addAllChannels(channels(overview.channels(), network::peerAliases))
                .setRebalance(settings.rebalance())
                .setRebalanceBudgetMsat(settings.dailyBudgetMsat()).setRebalanceSpentMsat(overview.spentMsat())
                .addAllRebalances(overview.rebalances().stream().map(FeeMessages::rebalance).toList()).build();
    }

    static ExplainFeesResponse explanation(FeeCalls.Explanation explanation, AliasQueries network) {
        return ExplainFeesResponse.newBuilder()
                .setChannel(channels(List.of(explanation.channel()), network::peerAliases).getFirst())
                .addAllDecisions(explanation.decisions().stream().map(FeeMessages::decision).toList())
                .addAllSamples(samples(explanation.samples())).build();
    }

    public static List<ChannelFees> channels(List<FeeCalls.ChannelFees> channels,
            Function<Set<ShortChannelId>, Map<ShortChannelId, String>> peerAliases) {
        Map<ShortChannelId, String> aliases =
                peerAliases.apply(channels.stream().map(FeeCalls.ChannelFees::id).collect(Collectors.toSet()));
        return channels.stream().map(channel -> {
            ChannelFees.Builder message = ChannelFees.newBuilder().setChanId(channel.id().value())
                    .setPubKey(channel.peer().toHex()).setPeerAlias(aliases.getOrDefault(channel.id(), ""))
                    .setControl(control(channel.now().control()))
                    .setCapacityMsat(channel.now().capacityMsat()).setBalanceMsat(channel.now().balanceMsat())
                    .setPolicy(policy(channel.now().policy()));
            channel.last().map(FeeMessages::decision).ifPresent(message::setLastDecision);
            return message.build();
        }).toList();
    }

    private static ChannelFees.Control control(PeerSignals.Control control) {
        return switch (control) {
            case DEFAULT -> ChannelFees.Control.DEFAULT;
            case ENGINE, UNPINNED -> ChannelFees.Control.ENGINE;
            case PINNED -> ChannelFees.Control.PINNED;
        };
    }

    public static List<FeeSample> samples(List<FeeHistory.Sample> samples) {
        return samples.stream().map(sample -> FeeSample.newBuilder().setAtMs(sample.atMs())
                .setFeeRatePpm(sample.ppm()).setBalanceMsat(sample.balanceMsat()).setForwards(sample.forwards())
                .setOutMsat(sample.outMsat()).setFeeMsat(sample.feeMsat()).build()).toList();
    }

    private static FeePolicy policy(RelayPolicy policy) {
        return FeePolicy.newBuilder().setBaseFeeMsat(policy.feeBaseMsat())
                .setFeeRatePpm(policy.feeProportionalMillionths())
                .setInboundFeeRatePpm(policy.inbound().proportionalMillionths())
                .setMaxHtlcMsat(policy.htlcMaximumMsat()).build();
    }

    private static FeeDecision decision(FeeCalls.Decided decided) {
        var decision = decided.decision();
        FeeDecision.Builder message = FeeDecision.newBuilder().setAtMs(decided.atMs())
                .setApplied(decided.applied()).addAllRules(decision.rules().stream().map(rule ->
                        FeeRule.newBuilder().setName(rule.name()).setTitle(rule.title())
                                .setExplanation(rule.explanation()).build()).toList())
                .setInputs(inputs(decision.inputs())).setMarginPpm(decision.marginPpm())
                .setPremiumPpm(decision.premiumPpm()).setBefore(policy(decision.before()))
                .setAfter(policy(decision.after()));
        decided.result().ifPresent(result -> message.setResult(FeeResult.newBuilder()
                .setUntilMs(result.untilMs()).setForwards(result.forwards()).setOutMsat(result.outMsat())
                .setFeeMsat(result.feeMsat())));
        return message.build();
    }

    private static FeeInputs inputs(Inputs inputs) {
        return FeeInputs.newBuilder().setCapacityMsat(inputs.capacityMsat()).setBalanceMsat(inputs.balanceMsat())
                .setPresent(flow(inputs.present())).setLasting(flow(inputs.lasting()))
                .setDaysLeft(Double.isInfinite(inputs.daysLeft()) ? -1 : inputs.daysLeft())
                .setOthersPpm(inputs.othersPpm()).setRefillPpm(inputs.refillPpm()).build();
    }

    private static FeeFlow flow(Flow flow) {
        return FeeFlow.newBuilder().setInMsat(flow.inMsat()).setOutMsat(flow.outMsat())
                .setFeeMsat(flow.feesMsat()).build();
    }

    private static FeeRebalance rebalance(FeeCalls.Rebalanced done) {
        Rebalance wanted = done.rebalance();
        FeeHistory.Rebalance row = done.row();
        return FeeRebalance.newBuilder().setAtMs(row.atMs()).setPaymentHash(row.paymentHash().toHex())
                .setPubKey(wanted.target().toHex())
                .addAllSourcePubKeys(wanted.sources().stream().map(PublicKey::toHex).toList())
                .setAmountMsat(wanted.amountMsat()).setResalePpm(wanted.resalePpm()).setForgonePpm(wanted.forgonePpm())
                .setFeeLimitMsat(wanted.maxFeeMsat())
                .setFeeMsat(row.status() == FeeHistory.Status.SUCCEEDED ? row.feeMsat() : 0)
                .setStatus(FeeRebalance.Status.valueOf(row.status().name())).build();
    }
}
