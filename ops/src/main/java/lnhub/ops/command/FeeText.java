package lnhub.ops.command;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import lnhub.ops.hubrpc.ChannelFees;
import lnhub.ops.hubrpc.ExplainFeesResponse;
import lnhub.ops.hubrpc.FeeDecision;
import lnhub.ops.hubrpc.FeeFlow;
import lnhub.ops.hubrpc.FeeInputs;
import lnhub.ops.hubrpc.FeeRebalance;
import lnhub.ops.hubrpc.FeeResult;
import lnhub.ops.hubrpc.FeeRule;
import lnhub.ops.hubrpc.ListFeesResponse;
import lnhub.protocol.units.ShortChannelId;

/** The fee engine's answers for people. */
final class FeeText {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String ROW = "%-16s %-20s %-7s %7s %7s %7s %13s  %s%n";
    private static final int NAME_LENGTH = 20;
    private static final int REBALANCES_SHOWN = 10;

    private FeeText() {
    }

    static String list(ListFeesResponse fees) {
        StringBuilder text = new StringBuilder(format("mode %s, %d to %d ppm; %s%n", fees.getMode(), fees.getFloorPpm(),
                fees.getCeilingPpm(), fees.getLastRoundMs() == 0 ? "no round yet"
                        : "last round " + time(fees.getLastRoundMs()) + " UTC"));
        text.append(channels(fees.getChannelsList()));
        long pinned = fees.getChannelsList().stream()
                .filter(channel -> channel.getControl() == ChannelFees.Control.PINNED).count();
        if (pinned > 0 && !fees.getMode().equals("off")) {
            text.append(format("%d pinned: the engine does not change them until \"hub fees unpin\"%n", pinned));
        }
        text.append(!fees.getRebalance() ? "rebalancing is off\n" : !fees.getMode().equals("auto")
                ? "rebalancing waits for the mode auto\n" : format("rebalancing has used %s of %s sat in 24 hours%n",
                        sat(fees.getRebalanceSpentMsat()), sat(fees.getRebalanceBudgetMsat())));
        fees.getRebalancesList().stream().skip(Math.max(0, fees.getRebalancesCount() - REBALANCES_SHOWN))
                .map(FeeText::rebalance).forEach(text::append);
        return text.toString();
    }

    static String channels(List<ChannelFees> channels) {
        return format(ROW, "channel", "peer", "control", "balance", "ppm", "inbound", "max HTLC sat", "last decision")
                + channels.stream().map(channel -> format(ROW, new ShortChannelId(channel.getChanId()), name(channel),
                        lower(channel.getControl().name()),
                        100 * channel.getBalanceMsat() / Math.max(1, channel.getCapacityMsat()) + " %",
                        channel.getPolicy().getFeeRatePpm(), channel.getPolicy().getInboundFeeRatePpm(),
                        sat(channel.getPolicy().getMaxHtlcMsat()),
                        channel.hasLastDecision() ? summary(channel.getLastDecision()) : ""))
                        .collect(Collectors.joining());
    }

    /** A peer chooses its alias, and must not steer the terminal with it. */
    private static String name(ChannelFees channel) {
        String name = channel.getPeerAlias().isBlank() ? channel.getPubKey()
                : channel.getPeerAlias().replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
        return name.substring(0, name.offsetByCodePoints(0,
                Math.min(NAME_LENGTH, name.codePointCount(0, name.length()))));
    }

    private static String summary(FeeDecision decision) {
        return format("%s %s %d -> %d ppm (%s)", time(decision.getAtMs()), decision.getApplied() ? "set" : "suggested",
                decision.getBefore().getFeeRatePpm(), decision.getAfter().getFeeRatePpm(),
                decision.getRulesList().stream().map(FeeRule::getTitle).collect(Collectors.joining(", ")));
    }

    static String explanation(ExplainFeesResponse answer) {
        return channels(List.of(answer.getChannel())) + (answer.getDecisionsCount() == 0
                ? "\nThe engine has made no decision on this channel in the last 30 days.\n"
                : answer.getDecisionsList().stream().map(FeeText::decision).collect(Collectors.joining()));
    }

    private static String decision(FeeDecision decision) {
        StringBuilder text = new StringBuilder("\n" + summary(decision) + "\n");
        for (FeeRule rule : decision.getRulesList()) {
            text.append("  rule     ").append(rule.getExplanation()).append('\n');
        }
        FeeInputs inputs = decision.getInputs();
        FeeResult result = decision.getResult();
        return text + format("""
                  policy   margin %d + premium %d ppm; inbound %d ppm; HTLCs up to %s sat
                  balance  %s of %s sat with this peer, which %s
                  present  %s
                  lasting  %s
                  prices   others ask %d ppm towards the peer; refilling costs about %d ppm
                  result   %s
                """, decision.getMarginPpm(), decision.getPremiumPpm(), decision.getAfter().getInboundFeeRatePpm(),
                sat(decision.getAfter().getMaxHtlcMsat()), sat(inputs.getBalanceMsat()), sat(inputs.getCapacityMsat()),
                inputs.getDaysLeft() < 0 ? "does not fall" : format("would last %.1f days", inputs.getDaysLeft()),
                flow(inputs.getPresent()), flow(inputs.getLasting()), inputs.getOthersPpm(), inputs.getRefillPpm(),
                !decision.hasResult() ? "none yet" : format("%,d forwards of %s sat earned %s sat until %s",
                        result.getForwards(), sat(result.getOutMsat()), sat(result.getFeeMsat()),
                        time(result.getUntilMs())));
    }

    private static String flow(FeeFlow flow) {
        return format("sat a day: %s out, %s in, %s earned", sat(flow.getOutMsat()), sat(flow.getInMsat()),
                sat(flow.getFeeMsat()));
    }

    private static String rebalance(FeeRebalance one) {
        return format("  %s %s sat to %.20s, worth %d - %d ppm, for at most %s sat: %s%n", time(one.getAtMs()),
                sat(one.getAmountMsat()), one.getPubKey(), one.getResalePpm(), one.getForgonePpm(),
                sat(one.getFeeLimitMsat()), one.getStatus() == FeeRebalance.Status.SUCCEEDED
                        ? "paid " + sat(one.getFeeMsat()) + " sat" : lower(one.getStatus().name()));
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String sat(long msat) {
        return format("%,d", Math.round(msat / 1000.0));
    }

    private static String time(long ms) {
        return TIME.format(Instant.ofEpochMilli(ms));
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
