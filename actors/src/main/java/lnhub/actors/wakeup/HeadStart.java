package lnhub.actors.wakeup;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.units.ChannelRef;

/**
 * In a large node the idle channels and their peers wait until the busy channels can forward: after a start, and when
 * busy ones have lost their host. That these are read first is not enough: their peers would connect to a process that
 * reads thousands of others. No peer waits, for this or any other turn, whose channel is awake and has HTLCs.
 */
public final class HeadStart {
    public static final Duration LOOK_EVERY = Duration.ofMillis(250);
    /** Fewer idle channels are read within a few seconds. */
    private static final int MANY = 500;
    /** Some peers stay away: when no busy channel has come further for ten seconds, a start is over. */
    static final int LOOKS_IN_VAIN = 40;
    /** Twenty seconds since one that moves could last forward, a death's detection included. */
    public static final int AWAITED_LOOKS = 80;
    /** Half a minute, and then half of the time at most. Until its turn a channel does not watch the chain. */
    public static final int MOST_LOOKS = 120;
    /** Of each busy channel: it is read, and it can be used. */
    private static final int STEPS = 2;

    private final WakingOrder order;
    private final NodeChannels channels;
    /** The look at which each busy channel could last forward, where that was lately. */
    private final Map<ChannelRef, Long> usable = new HashMap<>();
    private final Set<ChannelRef> moving = new HashSet<>();
    /** The node's open channels; none once the start is over. */
    private Set<ChannelRef> starting = Set.of();
    private long furthest;
    private int inVain;
    private long looks;
    private int heldLooks;
    private boolean held;

    /** Once the order knows who is busy. @param open the node's channels that were open when they last changed */
    public HeadStart(WakingOrder order, NodeChannels channels, Set<ChannelRef> open) {
        this.order = order;
        this.channels = channels;
        long busy = order.busy().stream().filter(open::contains).count();
        if (busy > 0 && open.size() - busy >= MANY) {
            starting = open;
            hold(true);
        }
    }

    public synchronized void look() {
        looks++;
        followStart();
        followMoves();
        hold((!starting.isEmpty() || !moving.isEmpty()) && heldLooks < MOST_LOOKS);
        if (order.mayPeersWait()) {
            // One that was wanted, here or elsewhere, may have only until the next block to hand its peer a preimage.
            order.letPeersIn(Stream.concat(starting.stream().filter(channels::isHosted), channels.all().stream()
                    .filter(channel -> !channel.usable()).map(NodeChannel::ref).filter(channels::needsPeer)).toList());
        }
    }

    private void hold(boolean holds) {
        heldLooks = Math.max(0, heldLooks + (holds ? 1 : -1));
        if (holds != held) {
            held = holds;
            order.holdOthers(holds);
        }
    }

    private void followStart() {
        List<ChannelRef> busy = order.busy().stream().filter(starting::contains).toList();
        long steps = busy.stream().mapToLong(this::steps).sum();
        inVain = steps == 0 || steps > furthest ? 0 : inVain + 1;
        furthest = Math.max(furthest, steps);
        if (steps == (long) STEPS * busy.size() || inVain == LOOKS_IN_VAIN || looks == MOST_LOOKS) {
            starting = Set.of();
        }
    }

    /** What another process has gains nothing by waiting here. */
    private int steps(ChannelRef ref) {
        if (channels.seen(ref).isEmpty()) {
            return channels.isHosted(ref) ? STEPS : 0;
        }
        return channels.get(ref).map(NodeChannel::usable).orElse(true) ? STEPS : 1;
    }

    /** By the channels and not by the members, since a planned stop hands over before the cluster hears of it. */
    private void followMoves() {
        Set<ChannelRef> busy = order.busy();
        if (channels.confirmed() - busy.size() >= MANY) {
            busy.stream().filter(this::isUsable).forEach(ref -> usable.put(ref, looks));
        }
        usable.values().removeIf(last -> looks - last > AWAITED_LOOKS);
        usable.keySet().stream().filter(ref -> !channels.isHosted(ref)).forEach(moving::add);
        moving.removeIf(ref -> !usable.containsKey(ref) || isUsable(ref));
    }

    private boolean isUsable(ChannelRef ref) {
        return channels.get(ref).filter(NodeChannel::usable).isPresent();
    }
}
