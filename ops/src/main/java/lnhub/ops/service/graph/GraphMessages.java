package lnhub.ops.service.graph;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.api.Graph;
import lnhub.actors.api.GraphEdge;
import lnhub.actors.api.GraphNode;
import lnhub.actors.api.NetworkNode;
import lnhub.actors.api.Policy;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.ChannelGraph;
import lnhub.ops.lnrpc.LightningNode;
import lnhub.ops.lnrpc.NetworkInfo;
import lnhub.ops.lnrpc.NodeAddress;
import lnhub.ops.lnrpc.NodeInfo;
import lnhub.ops.lnrpc.RoutingPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;

/** The graph, fees and the forwarding history, in lnd's messages. */
final class GraphMessages {
    private GraphMessages() {
    }

    static ChannelGraph graph(Graph graph) {
        return ChannelGraph.newBuilder()
                .addAllNodes(graph.nodes().stream().map(GraphMessages::node).toList())
                .addAllEdges(graph.edges().stream().map(GraphMessages::edge).toList())
                .build();
    }

    static LightningNode node(GraphNode node) {
        return LightningNode.newBuilder().setLastUpdate((int) node.updated().getEpochSecond())
                .setPubKey(node.nodeId().toHex()).setAlias(node.alias()).setColor(Messages.color(node.rgbColor()))
                .addAllAddresses(node.addresses().stream()
                        .map(address -> NodeAddress.newBuilder().setNetwork("tcp").setAddr(address).build()).toList())
                .putAllFeatures(Messages.features(node.features())).build();
    }

    static ChannelEdge edge(GraphEdge edge) {
        var message = ChannelEdge.newBuilder().setChannelId(edge.shortChannelId().value())
                .setChanPoint(edge.channelPoint().map(Messages::outPoint).orElse(""))
                .setLastUpdate(Math.max(updated(edge.policy1()), updated(edge.policy2())))
                .setNode1Pub(edge.nodeId1().toHex()).setNode2Pub(edge.nodeId2().toHex())
                .setCapacity(edge.capacitySat());
        edge.policy1().map(GraphMessages::policy).ifPresent(message::setNode1Policy);
        edge.policy2().map(GraphMessages::policy).ifPresent(message::setNode2Policy);
        return message.build();
    }

    private static int updated(Optional<Policy> policy) {
        return policy.map(p -> (int) p.updated().getEpochSecond()).orElse(0);
    }

    static RoutingPolicy policy(Policy policy) {
        return RoutingPolicy.newBuilder().setTimeLockDelta(policy.cltvExpiryDelta())
                .setMinHtlc(policy.htlcMinimumMsat()).setMaxHtlcMsat(policy.htlcMaximumMsat())
                .setFeeBaseMsat(policy.feeBaseMsat()).setFeeRateMilliMsat(policy.feeProportionalMillionths())
                .setInboundFeeBaseMsat(policy.inbound().baseMsat())
                .setInboundFeeRateMilliMsat(policy.inbound().proportionalMillionths())
                .setDisabled(policy.disabled()).setLastUpdate((int) policy.updated().getEpochSecond()).build();
    }

    static NetworkInfo network(Graph graph) {
        Map<PublicKey, Integer> degrees = new HashMap<>();
        for (GraphEdge edge : graph.edges()) {
            degrees.merge(edge.nodeId1(), 1, Integer::sum);
            degrees.merge(edge.nodeId2(), 1, Integer::sum);
        }
        long[] sizes = graph.edges().stream().mapToLong(GraphEdge::capacitySat).sorted().toArray();
        int nodes = Math.max(graph.nodes().size(), degrees.size());
        long total = Arrays.stream(sizes).sum();
        return NetworkInfo.newBuilder().setNumNodes(nodes).setNumChannels(sizes.length)
                .setAvgOutDegree(nodes == 0 ? 0 : 2.0 * sizes.length / nodes)
                .setMaxOutDegree(degrees.values().stream().max(Integer::compare).orElse(0))
                .setTotalNetworkCapacity(total).setAvgChannelSize(sizes.length == 0 ? 0 : (double) total / sizes.length)
                .setMinChannelSize(sizes.length == 0 ? 0 : sizes[0])
                .setMaxChannelSize(sizes.length == 0 ? 0 : sizes[sizes.length - 1])
                .setMedianChannelSizeSat(sizes.length == 0 ? 0 : sizes[sizes.length / 2]).build();
    }

    static NodeInfo node(NetworkNode found, boolean withChannels) {
        var message = NodeInfo.newBuilder().setNode(GraphMessages.node(found.node()))
                .setNumChannels(found.channelCount()).setTotalCapacity(found.capacitySat());
        if (withChannels) {
            found.channels().forEach(channel -> message.addChannels(GraphMessages.edge(channel)));
        }
        return message.build();
    }

    /** @param text txid:index, as explorers show it */
    static OutPoint outPoint(String name, String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0 || !text.substring(colon + 1).matches("[0-9]{1,9}")) {
            throw Requests.invalid(name + " must be TXID:INDEX");
        }
        return new OutPoint(Requests.bytes32(name, text.substring(0, colon)).reversed(),
                Integer.parseInt(text.substring(colon + 1)));
    }
}
