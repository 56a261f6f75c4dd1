package lnhub.actors.directory;

import java.time.Duration;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;
import lnhub.protocol.units.ChannelRef;

/**
 * A channel as the member that hosts it shows it.
 *
 * @param state as {@link ChannelState#shown} leaves it, so that it fits into a frame between processes
 * @param revision the sequence number of its last event
 * @param seenForNanos for how long that member has hosted it, in nanoseconds
 * @param connectedForNanos for how long of that its peer was connected
 */
public record ShownChannel(ChannelRef ref, ChannelState state, boolean connected, long revision, long seenForNanos,
        long connectedForNanos) implements ChannelResult {

    public static ShownChannel of(NodeChannels.Seen seen, NodeChannels channels) {
        return new ShownChannel(seen.ref(), seen.state().shown(), seen.connected(), seen.revision(),
                channels.uptimes().seenFor(seen.ref()).toNanos(),
                channels.uptimes().connectedFor(seen.ref()).toNanos());
    }

    /** Whether more than the peer's word says which output funds it. */
    boolean isFunded() {
        return state instanceof Live live && !live.funded().awaitsFunding();
    }

    public Duration seenFor() {
        return Duration.ofNanos(seenForNanos);
    }

    public Duration connectedFor() {
        return Duration.ofNanos(connectedForNanos);
    }
}
