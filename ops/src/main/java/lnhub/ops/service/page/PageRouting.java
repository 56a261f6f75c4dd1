package lnhub.ops.service.page;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.fees.FeeCalls;
import lnhub.actors.rpc.HistoryQueries.Failures;
import lnhub.actors.rpc.HistoryQueries.Forward;
import lnhub.ops.hubrpc.PageFeeEngine;
import lnhub.ops.hubrpc.PageForward;
import lnhub.ops.hubrpc.PageRefusals;
import lnhub.ops.page.RefusalWords;
import lnhub.ops.service.fees.FeeMessages;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.fees.PeerSignals;

/** What the page shows of recent forwards, of their failures, and of the fee engine. */
record PageRouting(PageSources.Graph graph) {
    static final int FORWARDS = 8;
    private static final int REASONS = 8;
    private static final int DECISIONS = 5;
    private static final Comparator<Count> MOST_FIRST =
            Comparator.comparingLong(Count::times).reversed().thenComparing(Count::channel).thenComparing(Count::why);

    private record Count(String why, ShortChannelId channel, long times) {
        Count plus(Count other) {
            return new Count(why, channel, times + other.times);
        }
    }

    List<PageForward> forwards(List<Forward> latest) {
        Map<ShortChannelId, String> names = graph.peerAliases().apply(latest.stream()
                .flatMap(forward -> Stream.of(forward.incoming(), forward.outgoing())).collect(Collectors.toSet()));
        return latest.stream().map(forward -> PageForward.newBuilder().setAtMs(forward.row().resolvedMs())
                .setChanIdIn(forward.incoming().value()).setChanIdOut(forward.outgoing().value())
                .setPeerAliasIn(names.getOrDefault(forward.incoming(), ""))
                .setPeerAliasOut(names.getOrDefault(forward.outgoing(), ""))
                .setAmount(forward.row().amountOutMsat() / 1000).setFeeMsat(forward.row().feeMsat()).build()).toList();
    }

    /** @param byChannel else each reason stands once, with the channel that had most of it */
    List<PageRefusals> failures(List<Failures> failures, boolean byChannel) {
        Map<List<Object>, Count> counts = new HashMap<>();
        failures.stream().map(each -> new Count(RefusalWords.of(each.code(), each.cause()), each.channel(),
                each.times())).sorted(MOST_FIRST).forEach(count -> counts.merge(
                        byChannel ? List.of(count.why(), count.channel()) : List.of(count.why()), count, Count::plus));
        List<Count> shown = counts.values().stream().sorted(MOST_FIRST).limit(REASONS).toList();
        Map<ShortChannelId, String> names =
                graph.peerAliases().apply(shown.stream().map(Count::channel).collect(Collectors.toSet()));
        return shown.stream().map(count -> PageRefusals.newBuilder().setWhy(count.why())
                .setTimes(Math.clamp(count.times(), 0, Integer.MAX_VALUE)).setChanId(count.channel().value())
                .setPeerAlias(names.getOrDefault(count.channel(), "")).build()).toList();
    }

    PageFeeEngine feeEngine(FeeCalls.Overview fees) {
        List<FeeCalls.ChannelFees> decided = fees.channels().stream().filter(channel -> channel.last().isPresent())
                .sorted(Comparator.comparing((FeeCalls.ChannelFees channel) -> channel.last().orElseThrow().atMs())
                        .reversed()).limit(DECISIONS).toList();
        return PageFeeEngine.newBuilder().setMode(fees.settings().mode().name().toLowerCase(Locale.ROOT))
                .setLastRoundMs(fees.lastRoundMs())
                .setPinned((int) fees.channels().stream()
                        .filter(channel -> channel.now().control() == PeerSignals.Control.PINNED).count())
                .setRebalance(fees.settings().rebalance()).setRebalanceSpentMsat(fees.spentMsat())
                .setRebalanceBudgetMsat(fees.settings().dailyBudgetMsat())
                .addAllDecided(FeeMessages.channels(decided, graph.peerAliases())).build();
    }
}
