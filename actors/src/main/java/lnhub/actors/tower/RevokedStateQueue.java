package lnhub.actors.tower;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import lnhub.protocol.tower.RevokedState;

/** Revoked states on their way from the channels to the database. Any thread may call. */
final class RevokedStateQueue {
    /** A state counts one for each of its HTLCs and {@link #STATE_WEIGHT}. This is some 20 MB. */
    static final int MAX_WEIGHT = 400_000;
    private static final int STATE_WEIGHT = 4;

    private final int maxWeight;
    /** The first is dropped first. Nearly all that is replayed is in the database already. */
    private final PriorityQueue<Entry> entries = new PriorityQueue<>(Comparator
            .comparing((Entry entry) -> !entry.replayed()).thenComparingLong(entry -> entry.state().peerSat()));
    private int weight;
    private long dropped;

    record Entry(RevokedState state, boolean replayed) {
        private int weight() {
            return STATE_WEIGHT + state.spec().htlcs().size();
        }
    }

    record Batch(List<Entry> entries, long dropped) {
    }

    RevokedStateQueue(int maxWeight) {
        this.maxWeight = maxWeight;
    }

    /** @return whether it was empty */
    synchronized boolean add(RevokedState state, boolean replayed) {
        boolean wasEmpty = entries.isEmpty();
        Entry entry = new Entry(state, replayed);
        entries.add(entry);
        weight += entry.weight();
        while (weight > maxWeight) {
            Entry least = entries.remove();
            weight -= least.weight();
            dropped += least.replayed() ? 0 : 1;
        }
        return wasEmpty;
    }

    synchronized Batch takeAll() {
        Batch all = new Batch(List.copyOf(entries), dropped);
        entries.clear();
        weight = 0;
        dropped = 0;
        return all;
    }
}
