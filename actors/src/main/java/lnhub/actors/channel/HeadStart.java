package lnhub.actors.channel;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.units.ChannelRef;

/**
 * When a process of a large node starts, the idle channels and their peers wait until the busy channels can forward.
 * That these are read first is not enough: their peers would connect to a process that reads thousands of others.
 */
public final class HeadStart {
    /** Fewer idle channels are read within a few seconds. */
    static final int MANY = 500;
    private static final long LOOK_EVERY_MS = 500;
    /** Some peers stay away: when no busy channel has come further for ten seconds, the others begin. */
    static final int LOOKS_IN_VAIN = 20;
    /** Half a minute. Until its turn a channel does not watch the chain. */
    static final int MOST_LOOKS = 60;
    /** Of each busy channel: it is read, and it can be used. */
    private static final int STEPS = 2;

    private final WakingOrder order;
    private final NodeChannels channels;
    private final Set<ChannelRef> open;
    private final List<ChannelRef> busy;
    private final Executor later;
    private int looks;
    private int inVain;
    private long furthest;

    private HeadStart(WakingOrder order, NodeChannels channels, Set<ChannelRef> open, List<ChannelRef> busy,
            Executor later) {
        this.order = order;
        this.channels = channels;
        this.open = open;
        this.busy = busy;
        this.later = later;
    }

    /** Once the order knows who is busy. @param open the node's channels that were open when they last changed */
    public static void give(WakingOrder order, NodeChannels channels, Set<ChannelRef> open) {
        give(order, channels, open, CompletableFuture.delayedExecutor(LOOK_EVERY_MS, TimeUnit.MILLISECONDS));
    }

    static void give(WakingOrder order, NodeChannels channels, Set<ChannelRef> open, Executor later) {
        List<ChannelRef> busy = open.stream().filter(order.busy()::contains).toList();
        if (!busy.isEmpty() && open.size() - busy.size() >= MANY) {
            order.holdOthers(true);
            later.execute(new HeadStart(order, channels, open, busy, later)::look);
        }
    }

    private void look() {
        long steps = busy.stream().mapToLong(this::steps).sum();
        inVain = steps == 0 || steps > furthest ? 0 : inVain + 1;
        furthest = Math.max(furthest, steps);
        if (steps == (long) STEPS * busy.size() || inVain == LOOKS_IN_VAIN || ++looks == MOST_LOOKS) {
            order.holdOthers(false);
        } else {
            // One that was wanted, here or elsewhere, may have only until the next block to hand its peer a preimage.
            order.letPeersIn(open.stream().filter(channels::isHosted).toList());
            later.execute(this::look);
        }
    }

    /** What another process has gains nothing by waiting here. */
    private int steps(ChannelRef ref) {
        if (channels.seen(ref).isEmpty()) {
            return channels.isHosted(ref) ? STEPS : 0;
        }
        return channels.get(ref).map(NodeChannel::usable).orElse(true) ? STEPS : 1;
    }
}
