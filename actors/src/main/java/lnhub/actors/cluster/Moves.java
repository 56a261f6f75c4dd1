package lnhub.actors.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Lets shards of one number move together, though Akka asks for each kind of entities by itself: a peer loses its
 * connection when its own entity moves, and again when a channel of it does. Whichever kind is asked for first begins a
 * round, and the others move the same numbers in it. Akka asks many times in a round
 * ({@code akka.cluster.sharding.rebalance-interval}), so all have left before the peer is back. The coordinators of all
 * kinds are in the oldest process, and learn here where the shards of the others are.
 */
public final class Moves {
    /** How many shards of a kind move in one round. */
    static final int AT_ONCE = 4;
    /** To a process that has none yet: it does for the first time what will be faster for the others. */
    static final int FIRST = 1;
    /**
     * After its last shard has left: until then peers connect again, their channels are read, and the payments that
     * have waited go through. In a process that has just started the first two alone take two seconds.
     */
    static final Duration ROUND = Duration.ofSeconds(3);

    /** Longer than a process that stops takes for all of its shards ({@code cluster-sharding-shutdown-region}). */
    static final Duration HANDED_OVER_WITHIN = Duration.ofSeconds(5);

    private final LongSupplier nanos;
    /** When a process has last given up a shard unasked: it stops, and would pass for the emptiest. */
    private final Map<String, Long> gaveUpAt = new HashMap<>();
    /** By name, so channels before peers: a peer's entity is the cheaper one to move. */
    private final SortedMap<String, Map<Integer, String>> kinds = new TreeMap<>();
    private Map<Integer, String> round = Map.of();
    private long movedAt;

    public Moves() {
        this(System::nanoTime);
    }

    Moves(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** In nanoseconds, by the clock that times the rounds. */
    long now() {
        return nanos.getAsLong();
    }

    /** Shards of some kind are on their way. */
    synchronized void underWay() {
        movedAt = nanos.getAsLong();
    }

    /** @param hosts the process of each shard of that kind, or the one for which it was let go */
    synchronized void seen(String kind, Map<Integer, String> hosts) {
        kinds.getOrDefault(kind, Map.of()).forEach((shard, process) -> {
            if (!hosts.containsKey(shard)) {
                gaveUpAt.put(process, now());
            }
        });
        kinds.put(kind, new HashMap<>(hosts));
    }

    /**
     * Finds a process for a shard of a kind that was {@link #seen}. The next kind is told the same, though it asks
     * before the shard is there.
     *
     * @param destination for which the shard was let go, if it was
     */
    synchronized String place(String kind, int shard, Optional<String> destination, Set<String> processes) {
        String host = destination.or(() -> Optional.ofNullable(round.get(shard)).filter(_ -> !isOver()))
                .filter(processes::contains)
                .orElseGet(() -> new Placement(processes, kinds.values()).host(shard));
        kinds.get(kind).put(shard, host);
        return host;
    }

    /** See {@link Placement#moves}; nothing while one of them hands over what it has. */
    synchronized SortedMap<Integer, String> misplaced(Set<String> processes) {
        gaveUpAt.values().removeIf(at -> now() - at >= HANDED_OVER_WITHIN.toNanos());
        return processes.stream().anyMatch(gaveUpAt::containsKey) ? new TreeMap<>()
                : new Placement(processes, kinds.values()).moves();
    }

    /**
     * @param misplaced what can move, and where to
     * @param most      how many may begin to move, 0 when it is not time to
     * @return what moves in this round
     */
    synchronized Map<Integer, String> next(SortedMap<Integer, String> misplaced, int most) {
        if (isOver()) {
            round = misplaced.keySet().stream().limit(most)
                    .collect(Collectors.toUnmodifiableMap(shard -> shard, misplaced::get));
            underWay();
        }
        return round;
    }

    private boolean isOver() {
        return round.isEmpty() || nanos.getAsLong() - movedAt >= ROUND.toNanos();
    }
}
