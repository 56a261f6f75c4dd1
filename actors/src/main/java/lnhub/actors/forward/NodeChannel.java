package lnhub.actors.forward;

import java.util.Optional;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.RelayPolicy;

/**
 * One of our channels as forwarding and payments see it: a little old perhaps, since the channel itself decides.
 *
 * @param usable connected and willing to carry HTLCs
 * @param sendableMsat the largest HTLC that it could offer now
 * @param freeSlots how many more HTLCs it could offer
 * @param policy what we ask for relaying through it, as its channel_update says
 */
public record NodeChannel(ChannelRef ref, ChannelParams params, FundingOutput funding, ShortChannelId shortChannelId,
        Optional<ShortChannelId> remoteAlias, boolean usable, long sendableMsat, int freeSlots, RelayPolicy policy) {

    public PublicKey peer() {
        return params.remoteNodeId();
    }

    /** As it is when its peer is there. */
    public NodeChannel back() {
        return with(true, sendableMsat, freeSlots);
    }

    NodeChannel unusable() {
        return with(false, 0, 0);
    }

    NodeChannel with(boolean usable, long sendableMsat, int freeSlots) {
        return new NodeChannel(ref, params, funding, shortChannelId, remoteAlias, usable, sendableMsat, freeSlots,
                policy);
    }

    /** With the part of this policy that it can keep. */
    public NodeChannel with(RelayPolicy wanted) {
        return new NodeChannel(ref, params, funding, shortChannelId, remoteAlias, usable, sendableMsat, freeSlots,
                possible(wanted));
    }

    /** The largest HTLC that this channel can ever offer: its capacity, and what the peer lets be in flight. */
    public long largestHtlcMsat() {
        long capacityMsat = funding.capacitySat() * 1000;
        long inFlightMsat = params.remote().maxHtlcValueInFlightMsat();
        return inFlightMsat < 0 ? capacityMsat : Math.min(capacityMsat, inFlightMsat);
    }

    /** What is wanted within what the channel can carry (BOLT 7, "The channel_update Message"). */
    public RelayPolicy possible(RelayPolicy wanted) {
        return wanted.between(Math.max(wanted.htlcMinimumMsat(), params.remote().htlcMinimumMsat()),
                Math.min(wanted.htlcMaximumMsat(), largestHtlcMsat()));
    }
}
