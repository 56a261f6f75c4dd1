package lnhub.actors.cluster;

import java.time.Duration;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Lets shards of one number move together, though Akka asks for each kind of entities by itself: a peer loses its
 * connection when its own entity moves, and again when a channel of it does. Whichever kind is asked for first begins a
 * round, and the others move the same numbers in it. Akka asks many times in a round
 * ({@code akka.cluster.sharding.rebalance-interval}), so all have left before the peer is back.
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

    private final LongSupplier nanos;
    private Set<Integer> round = Set.of();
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

    /**
     * @param misplaced what of one kind can move
     * @param most      how many may begin to move, 0 when it is not time to
     * @return what of it moves now
     */
    synchronized Set<Integer> next(SortedSet<Integer> misplaced, int most) {
        if (round.isEmpty() || nanos.getAsLong() - movedAt >= ROUND.toNanos()) {
            round = misplaced.stream().limit(most).collect(Collectors.toSet());
            underWay();
        }
        return misplaced.stream().filter(round::contains).collect(Collectors.toSet());
    }
}
