package lnhub.actors.channel;

import java.util.List;
import java.util.Optional;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.gossip.GossipCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.RelayPolicy;

/** Tells the gossip actor what our channel_update of one channel must say, and under which short channel ids. */
final class ChannelGossip {
    private final ChannelRef ref;
    private final ChannelServices services;
    private final ChannelConnections connections;
    /** From before a splice, that our channel_update is still published under. */
    private List<ShortChannelId> formerIds = List.of();

    ChannelGossip(ChannelRef ref, ChannelServices services, ChannelConnections connections) {
        this.ref = ref;
        this.services = services;
        this.connections = connections;
    }

    /** Our channel_update follows from it. A channel that ended is first unusable, then gone. */
    void update(NodeChannel channel) {
        ChannelParams params = channel.params();
        boolean disabled = services.node().channels().disabled().contains(ref);
        services.node().gossip().tell(new GossipCommand.LocalChannelUpdate(ref, channel.shortChannelId(),
                channel.remoteAlias(), channel.peer(), channel.funding().capacitySat(), params.announced(),
                channel.usable(), channel.policy(), connections.inUse().map(link -> link.connection), disabled,
                channel.former().stream().map(FormerFunding::shortChannelId).reduce((_, last) -> last)));
        keepForwardingIds(channel);
        // For payers whose graph has only the former id. The peer knows the new one.
        formerIds.stream().filter(_ -> params.announced()).forEach(id -> services.node().gossip().tell(
                new GossipCommand.LocalChannelUpdate(ref, id, Optional.empty(), channel.peer(),
                        channel.funding().capacitySat(), true, channel.usable(), channel.policy(), Optional.empty(),
                        disabled, Optional.empty())));
    }

    /** Its last host may have gone before the network was told that nothing goes through it any more. */
    void updateIfEnding(Live live) {
        ChannelParams params = live.funded().params();
        boolean spent = live instanceof OnChain ended && ended.spentBy().isPresent();
        if (params.announced() && !live.mayForwardLater() && !spent) {
            RelayPolicy wanted = services.node().channels().policy(ref);
            live.funded().shortChannelId().ifPresent(id -> update(new NodeChannel(ref, params,
                    live.funded().funding().output(), id,
                    live.funded().remoteAlias(), false, 0, 0, wanted).with(wanted)));
        }
    }

    /** Now and then: a short channel id from before a splice is spoken for only while it forwards. */
    void endRetiredIds() {
        if (!formerIds.isEmpty()) {
            services.node().channels().get(ref).ifPresent(this::keepForwardingIds);
        }
    }

    private void keepForwardingIds(NodeChannel channel) {
        int height = services.chain().view().height();
        List<ShortChannelId> forwarding = channel.former().stream().map(FormerFunding::shortChannelId)
                .filter(id -> !id.equals(channel.shortChannelId()) && !channel.hasRetired(id, height)).toList();
        formerIds.stream().filter(id -> !forwarding.contains(id)).forEach(this::end);
        formerIds = forwarding;
    }

    private void end(ShortChannelId id) {
        services.node().gossip().tell(new GossipCommand.LocalChannelClosed(id));
    }

    void stateChanged(ChannelState before, ChannelState after) {
        if (before instanceof Live was && after instanceof Live is) {
            // An alias gives way to the short channel id, or a reorganisation has moved a splice.
            was.funded().routingId().filter(id -> !is.funded().routingId().equals(Optional.of(id))
                    && !formerIds.contains(id)).ifPresent(this::end);
        } else if (before instanceof Live was) {
            was.funded().routingId().ifPresent(this::end);
            formerIds.forEach(this::end);
        }
    }
}
