package lnhub.actors.rpc;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.StreamSupport;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.GraphEdge;
import lnhub.actors.api.NodeApi.GraphNode;
import lnhub.actors.api.NodeApi.Policy;
import lnhub.actors.api.RoutingApi.InboundFee;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.units.VisibleText;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.NodeAddress;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** The network as gossip has it. */
final class GraphQueries {
    /** Anybody can announce 146 for each of his nodes. */
    private static final int MAX_ADDRESSES = 8;
    private final ApiServices services;

    GraphQueries(ApiServices services) {
        this.services = services;
    }

    CompletionStage<NodeApi.Graph> describe() {
        return services.tables().ask(() -> {
            Graph graph = services.network().graph().get();
            return new NodeApi.Graph(
                    StreamSupport.stream(graph.nodes().spliterator(), false).map(GraphQueries::node).toList(),
                    StreamSupport.stream(graph.channels().spliterator(), false)
                            .map(channel -> edge(channel, services)).toList());
        });
    }

    static GraphNode node(Node node) {
        if (node.announcement().isEmpty()) {
            return new GraphNode(node.nodeId(), "", 0, Instant.EPOCH, List.of(), Features.EMPTY);
        }
        NodeAnnouncement announced = node.announcement().get();
        byte[] rgb = announced.rgbColor().unsafeArray();
        return new GraphNode(node.nodeId(), VisibleText.alias(announced.alias()),
                (rgb[0] & 0xFF) << 16 | (rgb[1] & 0xFF) << 8 | rgb[2] & 0xFF,
                Instant.ofEpochSecond(announced.timestamp()), addresses(announced.addresses()), announced.features());
    }

    private static List<String> addresses(Bytes descriptors) {
        try {
            return NodeAddress.decode(descriptors).stream().limit(MAX_ADDRESSES).map(address ->
                    (address.host().contains(":") ? "[" + address.host() + "]" : address.host()) + ":" + address.port())
                    .toList();
        } catch (MalformedMessage malformed) {
            return List.of();
        }
    }

    static GraphEdge edge(Channel channel, ApiServices services) {
        ShortChannelId id = channel.shortChannelId();
        return new GraphEdge(id, services.channels().all().get(id).map(ours -> ours.funding().outPoint())
                .or(() -> services.network().fundings().funding(id)), channel.nodeId(0), channel.nodeId(1),
                channel.capacitySat(), channel.direction(0).map(Direction::update).map(GraphQueries::policy),
                channel.direction(1).map(Direction::update).map(GraphQueries::policy));
    }

    GraphEdge edge(Channel channel) {
        return edge(channel, services);
    }

    static Policy policy(ChannelUpdate update) {
        return new Policy(update.cltvExpiryDelta(), clamped(update.htlcMinimumMsat()),
                clamped(update.htlcMaximumMsat()), update.feeBaseMsat(), update.feeProportionalMillionths(),
                shown(lnhub.routing.forward.InboundFee.of(update)), Direction.isDisabled(update),
                Instant.ofEpochSecond(update.timestamp()));
    }

    static InboundFee shown(lnhub.routing.forward.InboundFee fee) {
        return new InboundFee(fee.baseMsat(), fee.proportionalMillionths());
    }

    private static long clamped(long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }
}
