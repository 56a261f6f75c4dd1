package lnhub.actors.forward;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.limits.Usage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** Rules whose refusals are noted: what is recorded of them later only the payer can read. */
public record NotingRelay(Relay rules, ForwardCounts counts) implements Relay {

    @Override
    public Relay from(ChannelRef incoming) {
        return new NotingRelay(rules.from(incoming), counts);
    }

    @Override
    public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused,
            int blockHeight) {
        Choice choice = rules.choose(incoming, payload, refused, blockHeight);
        counts.chosen(incoming, payload.shortChannelId(), payload.amountToForwardMsat(), choice);
        return choice;
    }

    @Override
    public Optional<ShortChannelId> channelWith(PublicKey peer) {
        return rules.channelWith(peer);
    }

    @Override
    public FailureMessage busy(ShortChannelId named) {
        return rules.busy(named);
    }

    @Override
    public boolean isHolding() {
        return rules.isHolding();
    }

    @Override
    public int minimumBlocksLeft() {
        return rules.minimumBlocksLeft();
    }

    @Override
    public boolean haveSamePeer(ChannelRef one, ChannelRef other) {
        return rules.haveSamePeer(one, other);
    }

    @Override
    public boolean admits(ChannelRef other, List<Usage> usages) {
        return rules.admits(other, usages);
    }
}
