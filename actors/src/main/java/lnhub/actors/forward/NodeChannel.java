package lnhub.actors.forward;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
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
 * @param former the fundings that splices have replaced
 */
public record NodeChannel(ChannelRef ref, ChannelParams params, FundingOutput funding, ShortChannelId shortChannelId,
        Optional<ShortChannelId> remoteAlias, boolean usable, long sendableMsat, int freeSlots, RelayPolicy policy,
        List<FormerFunding> former) {

    /** One that was never spliced. */
    public NodeChannel(ChannelRef ref, ChannelParams params, FundingOutput funding, ShortChannelId shortChannelId,
            Optional<ShortChannelId> remoteAlias, boolean usable, long sendableMsat, int freeSlots,
            RelayPolicy policy) {
        this(ref, params, funding, shortChannelId, remoteAlias, usable, sendableMsat, freeSlots, policy, List.of());
    }

    /** Whether this is its channel point, or was before a splice. */
    public boolean isAt(OutPoint point) {
        return funding.outPoint().equals(point) || former.stream().anyMatch(old -> old.outPoint().equals(point));
    }

    /** Whether this is a short channel id from before a splice that forwards no more. */
    public boolean hasRetired(ShortChannelId id, int height) {
        return !shortChannelId.equals(id)
                && former.stream().anyMatch(old -> old.shortChannelId().equals(id) && height > old.forwardsUntil());
    }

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
                policy, former);
    }

    /** With the part of this policy that it can keep. */
    public NodeChannel with(RelayPolicy wanted) {
        return new NodeChannel(ref, params, funding, shortChannelId, remoteAlias, usable, sendableMsat, freeSlots,
                possible(wanted), former);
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
