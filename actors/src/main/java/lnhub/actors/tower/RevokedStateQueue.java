package lnhub.actors.tower;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeSet;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.tower.RevokedState;

/**
 * Revoked states on their way from the channels to the database. When it is full the channel with most states loses
 * one, so that no peer can push out those of others. Any thread may call.
 */
final class RevokedStateQueue {
    /** A state counts one for each of its HTLCs and {@link #STATE_WEIGHT}. This is some 20 MB. */
    static final int MAX_WEIGHT = 400_000;
    private static final int STATE_WEIGHT = 4;
    /** Within a channel. Nearly all that is replayed is in the database already. */
    private static final Comparator<Entry> DROPPED_FIRST = Comparator.comparing((Entry entry) -> !entry.replayed())
            .thenComparingLong(entry -> entry.state().peerSat());

    private final int maxWeight;
    private final Map<ChannelRef, PriorityQueue<Entry>> channels = new HashMap<>();
    /** A channel is taken out while its size changes. */
    private final TreeSet<ChannelRef> bySize = new TreeSet<>(
            Comparator.comparingInt((ChannelRef channel) -> channels.get(channel).size())
                    .thenComparing(Comparator.naturalOrder()));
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
        boolean wasEmpty = weight == 0;
        Entry entry = new Entry(state, replayed);
        ChannelRef channel = state.params().ref();
        PriorityQueue<Entry> entries = channels.computeIfAbsent(channel, _ -> new PriorityQueue<>(DROPPED_FIRST));
        bySize.remove(channel);
        entries.add(entry);
        bySize.add(channel);
        weight += entry.weight();
        while (weight > maxWeight) {
            dropOne();
        }
        return wasEmpty;
    }

    private void dropOne() {
        ChannelRef longest = bySize.removeLast();
        Entry least = channels.get(longest).remove();
        bySize.add(longest);
        weight -= least.weight();
        dropped += least.replayed() ? 0 : 1;
    }

    synchronized Batch takeAll() {
        Batch all = new Batch(channels.values().stream().flatMap(PriorityQueue::stream).toList(), dropped);
        bySize.clear();
        channels.clear();
        weight = 0;
        dropped = 0;
        return all;
    }
}
