package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.wakeup.WakingOrder;
import lnhub.persistence.tables.WakeTable;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.ChannelRef;

/**
 * The channels that live in this process. Who follows the chain here speaks to them alone: a channel that has moved
 * hears of blocks from where it lives now, and never from two processes whose chains are not equally long.
 */
public final class LocalChannelEntities {
    private static final long NOBODY = 0;

    /** @param answered the incarnation whose questions the watcher answers */
    private record Here(ActorRef<ChannelCommand> channel, long answered) {
    }

    private final Map<ChannelRef, Here> channels = new ConcurrentHashMap<>();
    private final Map<ChannelRef, WakeTable.Sleeper> fallenAsleep = new ConcurrentHashMap<>();
    private final AtomicLong incarnations = new AtomicLong(NOBODY);
    private final WakingOrder waking = new WakingOrder();
    private final Reflection reflection = new Reflection();
    private final HtlcMemory htlcs = new HtlcMemory(Runtime.getRuntime().maxMemory());
    private volatile long lastNanos = System.nanoTime();

    /** In which order those come that are to live here. */
    public WakingOrder waking() {
        return waking;
    }

    /** Those that {@link lnhub.actors.wakeup.Sleepers} has not written down yet. */
    public Map<ChannelRef, WakeTable.Sleeper> fallenAsleep() {
        return fallenAsleep;
    }

    Reflection reflection() {
        return reflection;
    }

    HtlcMemory htlcs() {
        return htlcs;
    }

    long nextIncarnation() {
        return incarnations.incrementAndGet();
    }

    /** @param recovered whether it has records: new ones anybody can open, all the time */
    void arrived(ChannelRef ref, ActorRef<ChannelCommand> channel, boolean recovered) {
        channels.put(ref, new Here(channel, NOBODY));
        if (recovered) {
            lastNanos = System.nanoTime();
        }
    }

    /**
     * The watcher has forgotten the incarnations before this one, and answers its questions from now on. Those may have
     * been told of a preimage that they could not record: this one must not hear that this was all.
     */
    void answers(ChannelRef ref, long incarnation) {
        channels.computeIfPresent(ref, (same, here) -> new Here(here.channel(), incarnation));
    }

    void left(ChannelRef ref, ActorRef<ChannelCommand> channel) {
        channels.computeIfPresent(ref, (same, here) -> here.channel().equals(channel) ? null : here);
        waking.done(ref);
        fallenAsleep.remove(ref);
        htlcs.left(ref);
    }

    boolean has(ChannelRef ref) {
        return channels.containsKey(ref);
    }

    /** Whether none has come for so long. After a start they come one after the other, thousands take their time. */
    public boolean areAllHere(Duration silence) {
        return waking.isOver() && System.nanoTime() - lastNanos >= silence.toNanos();
    }

    /** Says nothing to one that lives elsewhere, or is not read yet: it asks anew then. Any thread may call it. */
    public void tell(ChannelRef ref, Command command) {
        Here here = channels.get(ref);
        if (here != null) {
            here.channel().tell(command instanceof Command.CaughtUp all
                    ? new ChannelCommand.CaughtUp(all, here.answered()) : new ChannelCommand.Tell(command));
        }
    }
}
