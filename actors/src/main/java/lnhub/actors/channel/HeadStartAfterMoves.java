package lnhub.actors.channel;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.units.ChannelRef;

/**
 * The {@link HeadStart} in a process that runs: when busy channels of a large node have lost their host, the idle
 * channels and their peers wait until those can forward again. A third of all peers may connect anew just then. It goes
 * by the channels and not by the members, since a planned stop hands over before the cluster hears of it.
 * No peer waits, for this or any other turn, whose channel is awake and has HTLCs.
 */
public final class HeadStartAfterMoves {
    public static final Duration LOOK_EVERY = Duration.ofMillis(250);
    /** Twenty seconds since it could last forward, a death's detection included: then its peer may stay away. */
    static final int AWAITED_LOOKS = 80;
    /** Half a minute, and then half of the time at most. Until its turn a channel does not watch the chain. */
    static final int MOST_LOOKS = 120;

    private final WakingOrder order;
    private final NodeChannels channels;
    /** The look at which each busy channel could last forward, where that was lately. */
    private final Map<ChannelRef, Long> usable = new HashMap<>();
    private final Set<ChannelRef> awaited = new HashSet<>();
    private long looks;
    private int heldLooks;
    private boolean held;

    public HeadStartAfterMoves(WakingOrder order, NodeChannels channels) {
        this.order = order;
        this.channels = channels;
    }

    public synchronized void look() {
        looks++;
        Set<ChannelRef> busy = order.busy();
        if (channels.confirmed() - busy.size() >= HeadStart.MANY) {
            busy.stream().filter(this::isUsable).forEach(ref -> usable.put(ref, looks));
        }
        usable.values().removeIf(last -> looks - last > AWAITED_LOOKS);
        usable.keySet().stream().filter(ref -> !channels.isHosted(ref)).forEach(awaited::add);
        awaited.removeIf(ref -> !usable.containsKey(ref) || isUsable(ref));
        boolean holds = !awaited.isEmpty() && heldLooks < MOST_LOOKS;
        heldLooks = Math.max(0, heldLooks + (holds ? 1 : -1));
        if (holds != held) {
            held = holds;
            order.holdOthers(holds);
        }
        if (order.mayPeersWait()) {
            order.letPeersIn(channels.all().stream().filter(channel -> !channel.usable()).map(NodeChannel::ref)
                    .filter(channels::needsPeer).toList());
        }
    }

    private boolean isUsable(ChannelRef ref) {
        return channels.get(ref).filter(NodeChannel::usable).isPresent();
    }
}
