package lnhub.actors.wakeup;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** Whether the channels that this process knows of are all that the node has. Any thread may ask. */
public final class Awakening {
    /** How long channels may take to wake up after a restart, or where they have moved to. */
    public static final Duration WITHIN = Duration.ofSeconds(20);
    /** When none has woken up for so long, all have. */
    private static final Duration LAST_AWAKE = Duration.ofSeconds(5);

    private final WakingOrder order;
    private final Predicate<Duration> noneCameFor;
    private final AllMembers members;
    private final NodeChannels channels;
    private final MissingChannels missing;
    /** Whether {@link #WITHIN} is over. Not by the clock: after a boot that may be set back by hours. */
    private volatile boolean hadTime;

    public Awakening(ActorSystem<?> system, WakingOrder order, Predicate<Duration> noneCameFor, AllMembers members,
            NodeChannels channels, MissingChannels missing) {
        this.order = order;
        this.noneCameFor = noneCameFor;
        this.members = members;
        this.channels = channels;
        this.missing = missing;
        system.scheduler().scheduleOnce(WITHIN, () -> hadTime = true, system.executionContext());
    }

    /** Enough to share the wallet among them: those that move are counted still. */
    public boolean areCounted() {
        return missing.haveAllCome() && hadTime && order.isOver();
    }

    /** Whether the channels that a peer has now have woken up, also those that its entity has not heard of. */
    public BooleanSupplier ofPeer(PublicKey peer) {
        BooleanSupplier hosted = missing.lacksNoneOf(ChannelRef.with(peer.toArray(), Bytes32.ZEROES).peerMark());
        return () -> order.areAllAwake() && hosted.getAsBoolean();
    }

    public boolean isOver() {
        return areCounted() && noneCameFor.test(LAST_AWAKE) && members.areTheSameFor(WITHIN) && !channels.missesOne();
    }
}
