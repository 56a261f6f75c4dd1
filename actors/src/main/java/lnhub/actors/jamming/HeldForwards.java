package lnhub.actors.jamming;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.limits.Occupancy;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.jamming.Reputation;

/**
 * Charges for the forwards that keep the common part of a channel of this process full. Holding costs nothing while
 * there is room, so a swap's hold invoice does not. For one thread at a time.
 */
final class HeldForwards {
    private final NodeChannels channels;
    /** Since when each has been in a full channel without a charge. */
    private Map<Key, Long> sinceNanos = Map.of();

    private record Key(ChannelRef channel, boolean outgoing, long htlcId) {
    }

    HeldForwards(NodeChannels channels) {
        this.channels = channels;
    }

    void charge(long nowNanos) {
        Map<Key, Long> next = new HashMap<>();
        for (NodeChannels.Seen seen : channels.seen()) {
            if (seen.state() instanceof Normal normal) {
                Commitments commitments = normal.funded().commitments();
                charge(commitments, true, Occupancy.outgoing(commitments, List.of()), nowNanos, next);
                charge(commitments, false, Occupancy.incoming(commitments), nowNanos, next);
            }
        }
        sinceNanos = next;
    }

    private void charge(Commitments commitments, boolean outgoing, Occupancy occupancy, long nowNanos,
            Map<Key, Long> next) {
        if (!channels.reputations().isCommonPartFull(commitments, occupancy)) {
            return;
        }
        ChannelParams params = commitments.params();
        for (Occupancy.Entry htlc : occupancy.htlcs()) {
            htlc.other().flatMap(channels::get).ifPresent(other -> {
                Key key = new Key(params.ref(), outgoing, htlc.id());
                long since = sinceNanos.getOrDefault(key, nowNanos);
                if (nowNanos - since >= Reputation.RESOLUTION.toNanos()) {
                    // By our policy: with the fee that was offered, a payer could choose what the peers lose.
                    channels.reputations().held(params.remoteNodeId(), other.peer(),
                            channels.policy(outgoing ? params.ref() : other.ref()).feeMsat(htlc.amountMsat()));
                    since = nowNanos;
                }
                next.put(key, since);
            });
        }
    }
}
