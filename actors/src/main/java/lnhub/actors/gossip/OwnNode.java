package lnhub.actors.gossip;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** Our node as others see it: its announcement, and all that we say ourselves. */
final class OwnNode {
    /** All to each would be gigabytes when a process of a large node dies, and a thousand peers connect anew. */
    static final int INTRODUCED = 100;
    private static final int LOOKED_AT = 1_000;
    /** Others forget a node with its last channel, sooner than we do, and their filters let no old word through. */
    private static final long RENEWED_SECONDS = 86_400;
    /** An hour, counted: lnd would keep what a clock dates that is ahead for a moment, and take no other until then. */
    private static final int LOOKS_AT_OLD = 120;

    private final GossipServices services;
    private final Partners partners;
    private long lastTimestamp;
    private boolean isUnderWay;
    private int foundOld;

    OwnNode(GossipServices services) {
        this.services = services;
        this.partners = new Partners(services.nodeId());
    }

    /**
     * Our node_announcement, if there is none in the graph though a channel and our update of it are: before that
     * others would not know us.
     */
    Optional<NodeAnnouncement> missing(Graph graph) {
        return graph.node(services.nodeId())
                .filter(node -> !isUnderWay && node.announcement().isEmpty())
                .filter(node -> node.channels().stream().flatMap(id -> graph.channel(id).stream())
                        .anyMatch(channel -> update(channel).isPresent()))
                .map(node -> again());
    }

    /** A newer one. */
    NodeAnnouncement again() {
        lastTimestamp = LocalGossip.nextTimestamp(lastTimestamp, services.nowSeconds());
        return LocalGossip.nodeAnnouncement(services.signer(), services.features(), services.rgbColor(),
                services.alias(), services.addresses(), lastTimestamp);
    }

    /**
     * A newer one, if the one in the graph says anything else: that of a former life, or of a member of this node
     * that was configured differently. Not while the last one is on its way into the graph: others count how often a
     * node speaks. Also if it is old, or a clock that was ahead has given it a time at which others do not take it.
     */
    Optional<NodeAnnouncement> renewed(Graph graph) {
        return graph.node(services.nodeId()).flatMap(Node::announcement)
                .filter(known -> !isUnderWay && (!saysTheSame(known) || isOutOfDate(known)))
                .map(this::afterHearing);
    }

    private boolean isOutOfDate(NodeAnnouncement known) {
        long now = services.nowSeconds();
        foundOld = now - known.timestamp() >= RENEWED_SECONDS ? foundOld + 1 : 0;
        return GossipRules.isFuture(known.timestamp(), now) || foundOld >= LOOKS_AT_OLD;
    }

    /** One was given to the rules, or has passed them. */
    void isUnderWay(boolean now) {
        isUnderWay = now;
    }

    private boolean saysTheSame(NodeAnnouncement known) {
        return known.features().equals(services.features()) && known.rgbColor().equals(services.rgbColor())
                && known.alias().equals(services.alias()) && known.addresses().equals(services.addresses());
    }

    /** One that we sent in a former life: the next one must be newer. */
    NodeAnnouncement afterHearing(NodeAnnouncement ours) {
        lastTimestamp = Math.max(lastTimestamp, ours.timestamp());
        return again();
    }

    /**
     * What a peer that has just connected is told unasked: some of our channels, all that we have with it, and
     * ourselves. For more it has to ask (BOLT 7, "Rebroadcasting").
     */
    Iterator<GossipMessage> introduction(Supplier<Graph> graph, PublicKey peer) {
        Optional<Node> node = graph.get().node(services.nodeId());
        List<ShortChannelId> some = node.map(Node::channels).orElse(List.of()).stream().limit(LOOKED_AT)
                .filter(id -> graph.get().channel(id).filter(channel -> !channel.isSpent()).isPresent())
                .limit(INTRODUCED).toList();
        Stream<ShortChannelId> shared = partners.channelsWith(peer, graph.get()).stream()
                .filter(id -> !some.contains(id));
        // Not by flatMap, all of whose elements an iterator makes at once: strangers come and go faster than that.
        Stream<GossipMessage> channels = Stream.concat(some.stream(), shared)
                .flatMap(id -> graph.get().channel(id).stream())
                .filter(channel -> !channel.isSpent())
                .flatMap(channel -> update(channel).stream()
                        .flatMap(update -> Stream.<GossipMessage>of(channel.announcement(), update)));
        Stream<GossipMessage> self = node.flatMap(Node::announcement).stream().map(m -> (GossipMessage) m);
        return Stream.concat(channels, self).iterator();
    }

    private Optional<ChannelUpdate> update(Channel channel) {
        int direction = channel.nodeId(0).equals(services.nodeId()) ? 0 : 1;
        return channel.direction(direction).map(Direction::update);
    }
}
