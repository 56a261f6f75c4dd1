package lnhub.ops.metrics;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.forward.Fault;
import lnhub.actors.forward.ForwardCounts.Carried;
import lnhub.actors.forward.ForwardCounts.Failure;
import lnhub.actors.forward.ForwardCounts.Sum;
import lnhub.actors.rpc.Figures;
import lnhub.actors.rpc.Figures.ChainFigures;
import lnhub.actors.rpc.Figures.ChannelFigures;
import lnhub.actors.rpc.Figures.ChannelState;
import lnhub.actors.rpc.Figures.Held;
import lnhub.actors.rpc.Figures.JournalFigures;
import lnhub.actors.rpc.Figures.Name;
import lnhub.actors.services.Refusals;
import lnhub.actors.signer.RemoteSigner;
import lnhub.ops.page.SampleNode;
import lnhub.ops.page.SampleSigner;
import lnhub.persistence.journal.CountedJournal.Written;
import lnhub.persistence.journal.Durations.Histogram;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.units.ShortChannelId;

/** Sources that have a value for every metric. */
final class SampleMetrics {
    private static final Sum SUM = new Sum(3, 4_500);
    private static final Histogram DURATIONS =
            new Histogram(List.of(0.001, 0.002, Double.POSITIVE_INFINITY), List.of(5L, 6L, 7L), 1.5);

    int namedChannels = 1;
    int mempoolMinimum = 253;
    /** Whether the queries for the wallet and the members fail. */
    boolean failing;
    Optional<RemoteSigner> signer = Optional.of(SampleSigner.of(900, 20, 3_000, Optional.of("a loss"),
            Optional.of(Rule.DAILY_BUDGET)));

    HubMetrics metrics() {
        return new HubMetrics(new MetricSources(this::figures, () -> completedFuture(SampleNode.CLAIMS),
                () -> mempoolMinimum, () -> unlessFailing(SampleNode.WALLET), () -> unlessFailing(SampleNode.MEMBERS),
                () -> completedFuture(SampleNode.TOWERS), () -> SampleNode.DATABASE, signer));
    }

    private <T> CompletionStage<T> unlessFailing(T value) {
        if (failing) {
            throw Refusals.unavailable("not now");
        }
        return completedFuture(value);
    }

    private Figures figures() {
        Stream<Optional<Name>> names = IntStream.rangeClosed(1, namedChannels)
                .mapToObj(n -> Optional.of(new Name(ShortChannelId.of(103, n, 1), SampleNode.PEER)));
        return new Figures(every(ChannelState.values(), 2),
                Stream.concat(names, Stream.of(Optional.<Name>empty())).map(SampleMetrics::channel).toList(),
                Map.of(new Failure(Fault.BEYOND, "unread"), 8L, new Failure(Fault.PAYER, "fee_insufficient"), 9L),
                DURATIONS, new JournalFigures(new Written(10, 11, 12), DURATIONS, 13),
                new ChainFigures(250, SampleNode.TIME, SampleNode.TIME, 2),
                List.of(new Figures.PeerFigures(SampleNode.PEER, 17_500, 18)));
    }

    private static ChannelFigures channel(Optional<Name> name) {
        return new ChannelFigures(name, Optional.of(new Held(1, 40_000_500, 10_000_000, 7_000, 14, 15, 1)),
                new Carried(SUM, SUM, 1_500, every(Fault.values(), 16L)));
    }

    private static <K, V> Map<K, V> every(K[] keys, V value) {
        return Stream.of(keys).collect(Collectors.toMap(key -> key, _ -> value));
    }
}
