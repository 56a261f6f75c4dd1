package lnhub.ops.service.graph;

import lnhub.actors.api.ChangedPolicy;
import lnhub.actors.api.GraphChange;
import lnhub.actors.api.GraphEdge;
import lnhub.actors.api.GraphNode;
import lnhub.actors.api.SpentChannel;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.ChannelEdgeUpdate;
import lnhub.ops.lnrpc.ClosedChannelUpdate;
import lnhub.ops.lnrpc.GraphTopologyUpdate;
import lnhub.ops.lnrpc.LightningNode;
import lnhub.ops.lnrpc.NodeUpdate;

/** What is told as it happens, in lnd's messages. */
final class TopologyMessages {
    private TopologyMessages() {
    }

    static GraphTopologyUpdate graph(GraphChange change) {
        return GraphTopologyUpdate.newBuilder()
                .addAllNodeUpdates(change.nodes().stream().map(TopologyMessages::node).toList())
                .addAllChannelUpdates(change.policies().stream().map(TopologyMessages::policy).toList())
                .addAllClosedChans(change.spent().stream().map(TopologyMessages::spent).toList()).build();
    }

    private static NodeUpdate node(GraphNode node) {
        LightningNode message = GraphMessages.node(node);
        return NodeUpdate.newBuilder().addAllAddresses(node.addresses()).setIdentityKey(message.getPubKey())
                .setAlias(message.getAlias()).setColor(message.getColor())
                .addAllNodeAddresses(message.getAddressesList()).putAllFeatures(message.getFeaturesMap()).build();
    }

    private static ChannelEdgeUpdate policy(ChangedPolicy changed) {
        GraphEdge edge = changed.edge();
        var message = ChannelEdgeUpdate.newBuilder().setChanId(edge.shortChannelId().value())
                .setCapacity(edge.capacitySat())
                .setAdvertisingNode((changed.second() ? edge.nodeId2() : edge.nodeId1()).toHex())
                .setConnectingNode((changed.second() ? edge.nodeId1() : edge.nodeId2()).toHex());
        edge.channelPoint().map(Messages::channelPoint).ifPresent(message::setChanPoint);
        (changed.second() ? edge.policy2() : edge.policy1()).map(GraphMessages::policy)
                .ifPresent(message::setRoutingPolicy);
        return message.build();
    }

    private static ClosedChannelUpdate spent(SpentChannel spent) {
        var message = ClosedChannelUpdate.newBuilder().setChanId(spent.edge().shortChannelId().value())
                .setCapacity(spent.edge().capacitySat()).setClosedHeight(spent.height());
        spent.edge().channelPoint().map(Messages::channelPoint).ifPresent(message::setChanPoint);
        return message.build();
    }
}
