package lnhub.ops.service.graph;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.rpc.GraphChanges;
import lnhub.actors.rpc.GraphQueries.Edge;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.ChannelEdgeUpdate;
import lnhub.ops.lnrpc.ChannelGraph;
import lnhub.ops.lnrpc.GraphTopologyUpdate;
import lnhub.ops.lnrpc.LightningNode;
import lnhub.ops.lnrpc.NetworkInfo;
import lnhub.ops.lnrpc.NodeUpdate;
import lnhub.ops.lnrpc.RoutingPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.VisibleText;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.NodeAddress;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;

/** The graph and its changes in lnd's messages. */
final class GraphMessages {
    /** Anybody can announce 146 for each of their nodes. */
    private static final int MAX_ADDRESSES = 8;

    private GraphMessages() {
    }

    static ChannelGraph graph(Graph graph, Function<Channel, Edge> edges) {
        var message = ChannelGraph.newBuilder();
        graph.nodes().forEach(node -> message.addNodes(node(node.nodeId(), node.announcement())));
        graph.channels().forEach(channel -> message.addEdges(edge(edges.apply(channel))));
        return message.build();
    }

    static LightningNode node(PublicKey nodeId, Optional<NodeAnnouncement> announcement) {
        return announcement.map(GraphMessages::node)
                .orElseGet(() -> node(nodeId, new AnnouncementFields("", 0, List.of()), Features.EMPTY).build());
    }

    private static LightningNode node(NodeAnnouncement announced) {
        int color = new BigInteger(1, announced.rgbColor().unsafeArray()).intValue();
        return node(announced.nodeId(), new AnnouncementFields(VisibleText.alias(announced.alias()), color,
                addresses(announced.addresses())), announced.features())
                .setLastUpdate((int) announced.timestamp()).build();
    }

    static LightningNode.Builder node(PublicKey nodeId, AnnouncementFields fields, Features features) {
        var message = LightningNode.newBuilder().setPubKey(nodeId.toHex()).setAlias(fields.alias())
                .setColor(Messages.color(fields.rgbColor())).putAllFeatures(Messages.features(features));
        fields.addresses().forEach(address -> message.addAddresses(
                lnhub.ops.lnrpc.NodeAddress.newBuilder().setNetwork("tcp").setAddr(address)));
        return message;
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

    static ChannelEdge edge(Edge edge) {
        var message = ChannelEdge.newBuilder().setChannelId(edge.id().value()).setCapacity(edge.capacitySat())
                .setChanPoint(edge.funding().map(Messages::outPoint).orElse(""))
                .setNode1Pub(edge.nodes().get(0).toHex()).setNode2Pub(edge.nodes().get(1).toHex());
        edge.updates().get(0).map(GraphMessages::policy).ifPresent(message::setNode1Policy);
        edge.updates().get(1).map(GraphMessages::policy).ifPresent(message::setNode2Policy);
        return message.setLastUpdate(
                Math.max(message.getNode1Policy().getLastUpdate(), message.getNode2Policy().getLastUpdate())).build();
    }

    private static RoutingPolicy policy(ChannelUpdate update) {
        InboundFee inbound = InboundFee.of(update);
        return RoutingPolicy.newBuilder().setTimeLockDelta(update.cltvExpiryDelta())
                .setMinHtlc(clamped(update.htlcMinimumMsat())).setMaxHtlcMsat(clamped(update.htlcMaximumMsat()))
                .setFeeBaseMsat(update.feeBaseMsat()).setFeeRateMilliMsat(update.feeProportionalMillionths())
                .setInboundFeeBaseMsat(inbound.baseMsat()).setInboundFeeRateMilliMsat(inbound.proportionalMillionths())
                .setDisabled(Direction.isDisabled(update)).setLastUpdate((int) update.timestamp()).build();
    }

    private static long clamped(long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }

    static NetworkInfo network(Graph graph) {
        long[] sizes = StreamSupport.stream(graph.channels().spliterator(), false).mapToLong(Channel::capacitySat)
                .sorted().toArray();
        if (sizes.length == 0) {
            return NetworkInfo.getDefaultInstance();
        }
        long total = Arrays.stream(sizes).sum();
        return NetworkInfo.newBuilder().setNumNodes(graph.nodeCount()).setNumChannels(sizes.length)
                .setAvgOutDegree(2.0 * sizes.length / graph.nodeCount())
                .setMaxOutDegree(StreamSupport.stream(graph.nodes().spliterator(), false)
                        .mapToInt(node -> node.channels().size()).max().orElse(0))
                .setTotalNetworkCapacity(total).setAvgChannelSize((double) total / sizes.length)
                .setMinChannelSize(sizes[0]).setMaxChannelSize(sizes[sizes.length - 1])
                .setMedianChannelSizeSat(sizes[sizes.length / 2]).build();
    }

    static GraphTopologyUpdate changes(GraphChanges.Batch batch) {
        var message = GraphTopologyUpdate.newBuilder();
        for (GraphChanges.Change change : batch.changes()) {
            switch (change) {
                case GraphChanges.NodeAnnounced announced -> message.addNodeUpdates(update(announced.announcement()));
                case GraphChanges.ChannelUpdated(Edge edge, int direction) ->
                        message.addChannelUpdates(update(edge, direction));
                case GraphChanges.ChannelSpent(Edge edge, int height) -> {
                    var closed = message.addClosedChansBuilder().setChanId(edge.id().value())
                            .setCapacity(edge.capacitySat()).setClosedHeight(height);
                    edge.funding().map(Messages::channelPoint).ifPresent(closed::setChanPoint);
                }
            }
        }
        return message.build();
    }

    private static NodeUpdate update(NodeAnnouncement announced) {
        LightningNode node = node(announced);
        return NodeUpdate.newBuilder().setIdentityKey(node.getPubKey()).setAlias(node.getAlias())
                .setColor(node.getColor()).addAllAddresses(addresses(announced.addresses()))
                .addAllNodeAddresses(node.getAddressesList()).putAllFeatures(node.getFeaturesMap()).build();
    }

    private static ChannelEdgeUpdate update(Edge edge, int direction) {
        var message = ChannelEdgeUpdate.newBuilder().setChanId(edge.id().value()).setCapacity(edge.capacitySat())
                .setAdvertisingNode(edge.nodes().get(direction).toHex())
                .setConnectingNode(edge.nodes().get(1 - direction).toHex())
                .setRoutingPolicy(policy(edge.updates().get(direction).orElseThrow()));
        edge.funding().map(Messages::channelPoint).ifPresent(message::setChanPoint);
        return message.build();
    }
}
