package lnhub.actors.node;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import lnhub.actors.api.MissingChannels;
import lnhub.actors.channel.LocalChannelEntities;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** Whether the channels that this process knows of are all that the node has. Any thread may ask. */
final class Awakening {
    /** How long channels may take to wake up after a restart, or where they have moved to. */
    static final Duration WITHIN = Duration.ofSeconds(20);
    /** When none has woken up for so long, all have. */
    private static final Duration LAST_AWAKE = Duration.ofSeconds(5);

    private final LocalChannelEntities here;
    private final AllMembers members;
    private final NodeChannels channels;
    private final MissingChannels missing;
    /** Whether {@link #WITHIN} is over. Not by the clock: after a boot that may be set back by hours. */
    private volatile boolean hadTime;

    Awakening(ActorSystem<?> system, LocalChannelEntities here, AllMembers members, NodeChannels channels,
            MissingChannels missing) {
        this.here = here;
        this.members = members;
        this.channels = channels;
        this.missing = missing;
        system.scheduler().scheduleOnce(WITHIN, () -> hadTime = true, system.executionContext());
    }

    /** Enough to share the wallet among them: those that move are counted still. */
    boolean areCounted() {
        return missing.haveAllCome() && hadTime && here.waking().isOver();
    }

    /** Whether the channels that a peer has now have woken up, also those that its entity has not heard of. */
    BooleanSupplier ofPeer(PublicKey peer) {
        BooleanSupplier hosted = missing.lacksNoneOf(ChannelRef.with(peer.toArray(), Bytes32.ZEROES).peerMark());
        return () -> here.waking().areAllAwake() && hosted.getAsBoolean();
    }

    boolean isOver() {
        return areCounted() && here.areAllHere(LAST_AWAKE) && members.areTheSameFor(WITHIN) && !channels.missesOne();
    }
}
