package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.channel.CoinTurns;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.ChannelRef;

/**
 * The channels that live in this process. Who follows the chain here speaks to them alone: a channel that has moved
 * hears of blocks from where it lives now, and never from two processes whose chains are not equally long.
 */
public final class LocalChannelEntities {
    private final Map<ChannelRef, ActorRef<ChannelCommand>> channels = new ConcurrentHashMap<>();
    /** Those that have failed, and have not been read from the journal again. */
    private final Set<ActorRef<ChannelCommand>> restarting = ConcurrentHashMap.newKeySet();
    private final WakingOrder waking = new WakingOrder();
    private final CoinTurns coinTurns = new CoinTurns();
    private final HtlcMemory htlcs = new HtlcMemory(Runtime.getRuntime().maxMemory());
    private volatile long lastNanos = System.nanoTime();

    /** In which order those come that are to live here. */
    public WakingOrder waking() {
        return waking;
    }

    CoinTurns coinTurns() {
        return coinTurns;
    }

    HtlcMemory htlcs() {
        return htlcs;
    }

    /** @param recovered whether it has records: new ones anybody can open, all the time */
    void arrived(ChannelRef ref, ActorRef<ChannelCommand> channel, boolean recovered) {
        channels.put(ref, channel);
        restarting.remove(channel);
        if (recovered) {
            lastNanos = System.nanoTime();
        }
    }

    /**
     * It forgets what it was told of the chain and has not recorded, a preimage perhaps: its next incarnation must not
     * hear that this was all. That one asks anew.
     */
    void restarts(ActorRef<ChannelCommand> channel) {
        restarting.add(channel);
    }

    void left(ChannelRef ref, ActorRef<ChannelCommand> channel) {
        channels.remove(ref, channel);
        restarting.remove(channel);
        waking.done(ref);
        htlcs.left(ref);
    }

    boolean has(ChannelRef ref) {
        return channels.containsKey(ref);
    }

    /** Whether none has come for so long. After a start they come one after the other, thousands take their time. */
    public boolean areAllHere(Duration silence) {
        return waking.isOver() && System.nanoTime() - lastNanos >= silence.toNanos();
    }

    /** Says nothing to one that lives elsewhere, or sleeps: it asks anew when it wakes up. Any thread may call it. */
    public void tell(ChannelRef ref, Command command) {
        ActorRef<ChannelCommand> channel = channels.get(ref);
        if (channel != null && !(command instanceof Command.CaughtUp && restarting.contains(channel))) {
            channel.tell(new ChannelCommand.Tell(command));
        }
    }
}
