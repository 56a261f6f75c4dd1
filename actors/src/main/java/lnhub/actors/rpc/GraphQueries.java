package lnhub.actors.rpc;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import lnhub.actors.api.GraphChange;
import lnhub.actors.api.GraphEdge;
import lnhub.actors.api.GraphNode;
import lnhub.actors.api.NetworkNode;
import lnhub.actors.api.NodePortrait;
import lnhub.actors.api.Policy;
import lnhub.actors.api.RoutingApi.InboundFee;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.news.Source;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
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
public final class GraphQueries {
    /** Anybody can announce 146 for each of his nodes. */
    private static final int MAX_ADDRESSES = 8;
    private final ApiServices services;
    private final Source<GraphChange> changes;

    public GraphQueries(ApiServices services) {
        this.services = services;
        this.changes = new GraphChanges(services, this);
    }

    public CompletionStage<lnhub.actors.api.Graph> describe() {
        return services.tables().ask(() -> {
            Graph graph = services.network().graph().get();
            return new lnhub.actors.api.Graph(
                    StreamSupport.stream(graph.nodes().spliterator(), false).map(GraphQueries::node).toList(),
                    StreamSupport.stream(graph.channels().spliterator(), false)
                            .map(channel -> edge(channel, services)).toList());
        });
    }

    public static GraphNode node(Node node) {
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

    public static GraphEdge edge(Channel channel, ApiServices services) {
        ShortChannelId id = channel.shortChannelId();
        return new GraphEdge(id, services.channels().all().get(id).map(ours -> ours.funding().outPoint())
                .or(() -> services.network().fundings().funding(id)), channel.nodeId(0), channel.nodeId(1),
                channel.capacitySat(), channel.direction(0).map(Direction::update).map(GraphQueries::policy),
                channel.direction(1).map(Direction::update).map(GraphQueries::policy));
    }

    public GraphEdge edge(Channel channel) {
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

    public CompletionStage<NetworkNode> node(PublicKey nodeId) {
        Graph graph = services.network().graph().get();
        Optional<Node> known = graph.node(nodeId);
        boolean isSelf = nodeId.equals(services.facts().nodeId());
        GraphNode node = known.filter(told -> !isSelf || told.announcement().isPresent()).map(GraphQueries::node)
                .or(() -> isSelf ? Optional.of(self()) : Optional.empty())
                .orElseThrow(() -> Refusals.notFound("unable to find node"));
        List<GraphEdge> channels = known.stream().flatMap(told -> told.channels().stream())
                .flatMap(id -> graph.channel(id).stream())
                .map(channel -> GraphQueries.edge(channel, services)).toList();
        List<NodeChannel> hidden = services.channels().all().all().stream()
                .filter(ours -> isSelf || ours.peer().equals(nodeId))
                .filter(ours -> graph.channel(ours.shortChannelId()).isEmpty()).toList();
        return CompletableFuture.completedFuture(new NetworkNode(node, channels.size() + hidden.size(),
                channels.stream().mapToLong(GraphEdge::capacitySat).sum()
                        + hidden.stream().mapToLong(ours -> ours.funding().capacitySat()).sum(), channels));
    }

    /** A node that has no public channel yet is not in the graph. */
    private GraphNode self() {
        NodeFacts facts = services.facts();
        NodePortrait self = services.network().portrait().now();
        return new GraphNode(facts.nodeId(), self.alias(), self.rgbColor(), Instant.EPOCH,
                NodeQueries.uris(services).stream().map(uri -> uri.substring(uri.indexOf('@') + 1)).toList(),
                facts.features());
    }

    public CompletionStage<GraphEdge> channel(ShortChannelId shortChannelId) {
        return CompletableFuture.completedFuture(services.network().graph().get().channel(shortChannelId)
                .map(channel -> GraphQueries.edge(channel, services))
                .or(() -> services.channels().all().get(shortChannelId).map(this::hidden))
                .orElseThrow(() -> Refusals.notFound("edge not found")));
    }

    public CompletionStage<GraphEdge> channel(OutPoint funding) {
        Stream<ShortChannelId> ours = services.channels().all().all().stream()
                .filter(channel -> channel.isAt(funding)).map(NodeChannel::shortChannelId);
        return channel(Stream.concat(ours, services.network().fundings().channel(funding).stream()).findFirst()
                .orElseThrow(() -> Refusals.notFound("edge not found")));
    }

    /** A channel of ours that only its two ends know of. */
    private GraphEdge hidden(NodeChannel channel) {
        PublicKey self = services.facts().nodeId();
        ShortChannelId id = channel.shortChannelId();
        boolean first = self.compareTo(channel.peer()) < 0;
        Optional<Policy> ours = services.network().ownUpdates().apply(id).map(GraphQueries::policy);
        Optional<Policy> theirs = services.network().peerUpdates().apply(id).map(GraphQueries::policy);
        return new GraphEdge(id, Optional.of(channel.funding().outPoint()), first ? self : channel.peer(),
                first ? channel.peer() : self, channel.funding().capacitySat(), first ? ours : theirs,
                first ? theirs : ours);
    }

    public Subscription changes(Updates<GraphChange> updates) {
        return changes.listen(updates::next)::run;
    }
}
