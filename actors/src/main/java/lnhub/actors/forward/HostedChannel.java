package lnhub.actors.forward;

import java.util.Optional;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.units.ChannelRef;

/**
 * What a member tells the others of a channel that it hosts; at most 1 KB.
 *
 * @param open when payments could go through it
 * @param anchors whether it may need coins of the wallet to end on chain
 * @param revision the sequence number of the channel's last event, or of an earlier one: of two members that both say
 *     they host a channel, the one that has seen more of its life came later
 * @param needsPeer whether it has HTLCs and no connection: the next block may be too late for one of them
 */
public record HostedChannel(ChannelRef ref, Optional<NodeChannel> open, boolean anchors, long revision,
        boolean needsPeer) {
    public HostedChannel(ChannelRef ref, Optional<NodeChannel> open, boolean anchors, long revision) {
        this(ref, open, anchors, revision, false);
    }

    static HostedChannel of(NodeChannels.Seen seen, Optional<NodeChannel> open, boolean anchors) {
        return new HostedChannel(seen.ref(), open, anchors, seen.revision(), !seen.connected()
                && seen.state() instanceof Normal normal && hasHtlcs(normal.funded().commitments()));
    }

    private static boolean hasHtlcs(Commitments commitments) {
        return !commitments.offered().htlcs().isEmpty() || !commitments.received().htlcs().isEmpty();
    }

    /** Whether nothing but what an HTLC changes differs. */
    public boolean differsInBalanceOnly(HostedChannel before) {
        return open.isPresent() && before.open.isPresent() && anchors == before.anchors && needsPeer == before.needsPeer
                && open.get().unusable().equals(before.open.get().unusable());
    }

    public boolean shows(HostedChannel before) {
        return anchors == before.anchors && isRecorded() == before.isRecorded() && open.equals(before.open)
                && needsPeer == before.needsPeer;
    }

    /** One that has recorded nothing wakes up nowhere. */
    boolean isRecorded() {
        return revision > 0;
    }

    HostedChannel with(Optional<NodeChannel> now, long nowRevision) {
        return new HostedChannel(ref, now, anchors, nowRevision, needsPeer);
    }
}
