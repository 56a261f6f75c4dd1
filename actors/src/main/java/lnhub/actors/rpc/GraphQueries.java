package lnhub.actors.rpc;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** The network graph, and our own unannounced channels as if they were in it. */
public final class GraphQueries {
    private final ApiServices services;
    private final GraphChanges changes;

    /**
     * A channel of the graph, or an unannounced one of ours.
     *
     * @param nodes the smaller key first; its index is the direction of its channel_update (BOLT 7)
     * @param updates by direction
     */
    public record Edge(ShortChannelId id, Optional<OutPoint> funding, long capacitySat, List<PublicKey> nodes,
            List<Optional<ChannelUpdate>> updates) {
    }

    /**
     * @param self what we would announce, if it is our own node and the graph has no announcement of it yet
     * @param unannounced our channels with it that the graph does not have; all of them for our own node
     */
    public record NodeEntry(Optional<NodeAnnouncement> announcement, Optional<AnnouncementFields> self,
            List<Channel> channels, List<NodeChannel> unannounced) {
    }

    public GraphQueries(ApiServices services) {
        this.services = services;
        this.changes = new GraphChanges(services, this::edge);
    }

    /** Gives a snapshot of the whole graph to the reader, on a thread that may be busy for seconds. */
    public <T> CompletionStage<T> read(Function<Graph, T> reader) {
        return services.tables().ask(() -> reader.apply(services.graph()));
    }

    /** The features that we announce. */
    public Features features() {
        return services.facts().features();
    }

    public NodeEntry node(PublicKey nodeId) {
        Graph graph = services.graph();
        Optional<Node> node = graph.node(nodeId);
        boolean isSelf = nodeId.equals(services.facts().nodeId());
        if (node.isEmpty() && !isSelf) {
            throw Refusals.notFound("unable to find node");
        }
        Optional<NodeAnnouncement> announcement = node.flatMap(Node::announcement);
        Collection<NodeChannel> ours = isSelf ? services.channels().all().all()
                : services.channels().all().with(nodeId);
        return new NodeEntry(announcement, isSelf && announcement.isEmpty() ? Optional.of(self()) : Optional.empty(),
                RouteQueries.channels(graph, nodeId).toList(),
                ours.stream().filter(channel -> graph.channel(channel.shortChannelId()).isEmpty()).toList());
    }

    private AnnouncementFields self() {
        AnnouncementFields self = services.announcement().now();
        return new AnnouncementFields(self.alias(), self.rgbColor(), !self.addresses().isEmpty() ? self.addresses()
                : services.facts().uris().stream().map(uri -> uri.substring(uri.indexOf('@') + 1)).toList());
    }

    public Optional<Edge> channel(ShortChannelId id) {
        return services.graph().channel(id).map(this::edge)
                .or(() -> services.channels().all().get(id).map(this::edge));
    }

    public Optional<Edge> channel(OutPoint funding) {
        return services.channels().all().all().stream().filter(channel -> channel.isAt(funding))
                .map(NodeChannel::shortChannelId).findFirst().or(() -> services.gossip().fundings().channel(funding))
                .flatMap(this::channel);
    }

    public Edge edge(Channel channel) {
        ShortChannelId id = channel.shortChannelId();
        Optional<OutPoint> funding = services.channels().all().get(id).map(ours -> ours.funding().outPoint())
                .or(() -> services.gossip().fundings().funding(id));
        return new Edge(id, funding, channel.capacitySat(), List.of(channel.nodeId(0), channel.nodeId(1)),
                List.of(channel.direction(0).map(Direction::update), channel.direction(1).map(Direction::update)));
    }

    private Edge edge(NodeChannel channel) {
        ShortChannelId id = channel.shortChannelId();
        List<PublicKey> nodes = List.of(services.facts().nodeId(), channel.peer());
        List<Optional<ChannelUpdate>> updates = List.of(services.ownUpdate(id), services.gossip().peerUpdate(id));
        boolean sorted = nodes.getFirst().compareTo(nodes.getLast()) < 0;
        return new Edge(id, Optional.of(channel.funding().outPoint()), channel.funding().capacitySat(),
                sorted ? nodes : nodes.reversed(), sorted ? updates : updates.reversed());
    }

    /** What gossip brings from now on, and which public channels are spent. */
    public Subscription changes(Updates<GraphChanges.Batch> updates) {
        return changes.listen(updates::next)::run;
    }
}
