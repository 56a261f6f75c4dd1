package lnhub.actors.forward;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.units.ChannelRef;

/** Tells of the changes in the lives of this process's channels, and is quiet about the commitment dance. */
public final class ChannelStateChanges {
    private final List<Consumer<Change>> listeners = new CopyOnWriteArrayList<>();

    /**
     * A channel has woken up, or has come from one state to another, or something happened to it outside of normal
     * operation. One that was told before may be told again.
     *
     * @param before empty when it has just woken up
     * @param revision the sequence number of its last event
     */
    public record Change(ChannelRef ref, Optional<ChannelState> before, ChannelState after, long revision) {
    }

    /**
     * Told of every change after {@link NodeChannels} shows it; on the channel's thread, not to block.
     *
     * @return ends it
     */
    public Runnable listen(Consumer<Change> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** @param before empty when the channel has just woken up */
    public void tell(ChannelRef ref, Optional<ChannelState> before, ChannelState after, long revision) {
        boolean routine = before.isPresent() && before.get() instanceof Normal was && after instanceof Normal is
                && was.funded().shortChannelId().equals(is.funded().shortChannelId())
                && was.funded().splices().equals(is.funded().splices())
                && was.funded().localShutdown().isPresent() == is.funded().localShutdown().isPresent()
                && was.funded().remoteShutdown().isPresent() == is.funded().remoteShutdown().isPresent();
        if (!routine) {
            Change change = new Change(ref, before, after, revision);
            listeners.forEach(listener -> listener.accept(change));
        }
    }
}
