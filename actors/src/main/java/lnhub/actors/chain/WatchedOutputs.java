package lnhub.actors.chain;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;

/** Which channels want to know what spends which outputs. One that names another's output does not take it away. */
final class WatchedOutputs {
    private final Map<OutPoint, Set<ChannelRef>> channels = new ConcurrentHashMap<>();
    private final Map<ChannelRef, Set<OutPoint>> outputs = new HashMap<>();

    /** Those of some channels. Any thread may call it. */
    Set<OutPoint> of(Predicate<ChannelRef> some) {
        return channels.entrySet().stream().filter(watched -> watched.getValue().stream().anyMatch(some))
                .map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    boolean isWatched(ChannelRef ref, OutPoint output) {
        return channels(output).contains(ref);
    }

    void watch(ChannelRef ref, OutPoint output) {
        channels.computeIfAbsent(output, first -> ConcurrentHashMap.newKeySet(1)).add(ref);
        outputs.computeIfAbsent(ref, first -> new HashSet<>()).add(output);
    }

    /** Everything of a channel; takes as long as that is. */
    void unwatch(ChannelRef ref) {
        unwatch(ref, Set.copyOf(outputs.getOrDefault(ref, Set.of())));
    }

    void unwatch(ChannelRef ref, Collection<OutPoint> some) {
        for (OutPoint output : some) {
            channels.computeIfPresent(output, (same, refs) -> refs.remove(ref) && refs.isEmpty() ? null : refs);
            outputs.computeIfPresent(ref, (same, watched) ->
                    watched.remove(output) && watched.isEmpty() ? null : watched);
        }
    }

    /** Each output that this transaction spends, with each channel that watches it. */
    void spentBy(ChainTransaction transaction, BiConsumer<ChannelRef, OutPoint> told) {
        for (ChainTransaction.Input input : transaction.inputs()) {
            channels(input.outPoint()).forEach(ref -> told.accept(ref, input.outPoint()));
        }
    }

    private Set<ChannelRef> channels(OutPoint output) {
        return channels.getOrDefault(output, Set.of());
    }
}
