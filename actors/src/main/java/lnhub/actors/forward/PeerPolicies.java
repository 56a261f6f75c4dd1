package lnhub.actors.forward;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.path.FirstHop;
import lnhub.routing.path.HintedChannel;

/**
 * What our peers ask for on our channels, public or private.
 *
 * @param heard the update that a peer has sent us for a channel
 */
public record PeerPolicies(Graph graph, Function<ShortChannelId, Optional<ChannelUpdate>> heard) {

    /** The peer's latest channel_update. */
    public Optional<ChannelUpdate> update(NodeChannel ours) {
        Optional<ChannelUpdate> announced = graph.channel(ours.shortChannelId())
                .flatMap(channel -> channel.direction(channel.nodeId(0).equals(ours.peer()) ? 0 : 1))
                .map(Direction::update);
        return Stream.concat(announced.stream(), heard.apply(ours.shortChannelId()).stream())
                .max(Comparator.comparingLong(ChannelUpdate::timestamp));
    }

    /** The channel as the start of a route. */
    public FirstHop firstHop(NodeChannel ours) {
        return new FirstHop(ours.shortChannelId(), ours.peer(), ours.params().remote().htlcMinimumMsat(),
                ours.sendableMsat(), update(ours).map(InboundFee::of).orElse(InboundFee.NONE));
    }

    /** The channel as the end of a route to {@link Circle#OURSELVES}, if the peer forwards over it. */
    public Optional<HintedChannel> lastHop(NodeChannel ours) {
        // With option_scid_alias a peer forwards over a private channel only by its alias (BOLT 2, "channel_ready").
        ShortChannelId id = ours.remoteAlias().filter(_ -> graph.channel(ours.shortChannelId()).isEmpty())
                .orElse(ours.shortChannelId());
        return update(ours).flatMap(update -> HintedChannel.of(ours.peer(), Circle.OURSELVES, id, update));
    }
}
