package lnhub.actors.channel;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.HtlcRoom;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTLCs that the channels of a process hold together. Each has room for an equal part of a limit, and for whatever
 * the others leave of it, until all together have twice the limit. Then each has room for a few.
 */
final class HtlcMemory {
    private static final Logger LOG = LoggerFactory.getLogger(HtlcMemory.class);
    /** One that is carried takes 9 KB at worst. Twice the limit of them are a quarter of the heap. */
    private static final long HEAP_PER_CARRIED = 72 << 10;
    /** One that is failed at once takes a quarter of that, and these are another quarter of the heap. */
    private static final int HEARD_PER_CARRIED = 4;
    private static final int FEWEST = 2;
    /** Slots do not bound the outcomes that a channel owes to channels that are away. */
    private static final int MOST_OF_ONE = 4_096;

    private final long limit;
    private final Map<ChannelRef, Integer> held = new ConcurrentHashMap<>();
    private final AtomicLong sum = new AtomicLong();
    private final AtomicBoolean told = new AtomicBoolean();

    HtlcMemory(long heapBytes) {
        this.limit = heapBytes / HEAP_PER_CARRIED;
    }

    /** After each decision. A channel that nobody has funded yet has no part: anybody can open those. */
    void holds(ChannelRef ref, ChannelState state, Link link) {
        int now = state instanceof Live live ? HtlcRoom.held(live, link) : 0;
        if (now == 0 && !(state instanceof Live live && live.funded().routingId().isPresent())) {
            left(ref);
        } else {
            holds(ref, now);
        }
    }

    void holds(ChannelRef ref, int now) {
        Integer before = held.put(ref, now);
        noticed(sum.addAndGet(now - (before == null ? 0 : before)));
    }

    void left(ChannelRef ref) {
        Integer before = held.remove(ref);
        if (before != null) {
            noticed(sum.addAndGet(-before));
        }
    }

    private void noticed(long all) {
        if (all >= limit && !told.getAndSet(true)) {
            LOG.warn("the channels of this process hold {} HTLCs, as many as its heap is for: each carries no more than"
                    + " {} until there are fewer. Give it a larger heap (-Xmx), or close channels that keep theirs",
                    all, part(limit));
        } else if (all < limit / 2) {
            told.set(false);
        }
    }

    HtlcRoom roomOf(ChannelRef ref) {
        long others = sum.get() - held.getOrDefault(ref, 0);
        return new HtlcRoom(Math.clamp(left(limit, others), FEWEST, MOST_OF_ONE),
                Math.clamp(left(HEARD_PER_CARRIED * limit, others), HEARD_PER_CARRIED * FEWEST, Integer.MAX_VALUE));
    }

    /** Who came early keeps a part that was larger then, so parts alone would add up without end. */
    private long left(long all, long others) {
        return Math.min(2 * all - others, Math.max(part(all), all - others));
    }

    private long part(long all) {
        return Math.ceilDiv(all, Math.max(1, held.size()));
    }
}
