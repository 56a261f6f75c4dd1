package lnhub.actors.forward;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import lnhub.protocol.units.ChannelRef;

/**
 * Counts for each of the largest channels by itself, and for all others together. A count stays where it was made when
 * a channel becomes one of the largest or is none any more: so none ever falls, and nothing is counted twice.
 */
final class CarriedByChannel {
    static final int NAMED = 100;
    /** A channel that moves to another process is not seen for a moment, and goes on with its count after it. */
    private static final int REMEMBERED = 10 * NAMED;
    private static final Comparator<NodeChannel> SMALLEST_FIRST = Comparator
            .<NodeChannel>comparingLong(channel -> channel.funding().capacitySat()).thenComparing(NodeChannel::ref);

    private final CarriedCount others = new CarriedCount();
    private final Map<ChannelRef, CarriedCount> remembered = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ChannelRef, CarriedCount> eldest) {
            return size() > REMEMBERED;
        }
    };
    private volatile Map<ChannelRef, CarriedCount> named = Map.of();

    /** The largest of these, of which each is counted by itself from now on. */
    synchronized Map<NodeChannel, CarriedCount> name(Collection<NodeChannel> channels) {
        PriorityQueue<NodeChannel> largest = new PriorityQueue<>(SMALLEST_FIRST);
        for (NodeChannel channel : channels) {
            if (largest.size() < NAMED) {
                largest.add(channel);
            } else if (SMALLEST_FIRST.compare(channel, largest.peek()) > 0) {
                largest.poll();
                largest.add(channel);
            }
        }
        Map<ChannelRef, CarriedCount> byRef = new LinkedHashMap<>();
        Map<NodeChannel, CarriedCount> found = new LinkedHashMap<>();
        for (NodeChannel channel : largest) {
            CarriedCount count = remembered.computeIfAbsent(channel.ref(), first -> new CarriedCount());
            byRef.put(channel.ref(), count);
            found.put(channel, count);
        }
        named = byRef;
        return found;
    }

    CarriedCount of(ChannelRef ref) {
        return named.getOrDefault(ref, others);
    }

    CarriedCount others() {
        return others;
    }
}
