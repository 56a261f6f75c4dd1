package lnhub.ops.api;

import java.util.Optional;
import lnhub.actors.api.NodeApi.GraphEdge;
import lnhub.actors.api.NodeApi.GraphNode;
import lnhub.actors.api.NodeNews;
import lnhub.actors.api.NodeNews.BestBlock;
import lnhub.actors.api.NodeNews.ChangedPolicy;
import lnhub.actors.api.NodeNews.ChannelEvent;
import lnhub.actors.api.NodeNews.GraphChange;
import lnhub.actors.api.NodeNews.SpentChannel;
import lnhub.ops.chainrpc.BlockEpoch;
import lnhub.ops.lnrpc.ChannelEdgeUpdate;
import lnhub.ops.lnrpc.ChannelEventUpdate;
import lnhub.ops.lnrpc.ChannelEventUpdate.UpdateType;
import lnhub.ops.lnrpc.ClosedChannelUpdate;
import lnhub.ops.lnrpc.GraphTopologyUpdate;
import lnhub.ops.lnrpc.LightningNode;
import lnhub.ops.lnrpc.NodeUpdate;
import lnhub.ops.lnrpc.PeerEvent;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.protocol.units.Bytes32;

/** What is told as it happens, in lnd's messages. */
final class NewsMessages {
    private NewsMessages() {
    }

    /** Without either of the two lnd takes no block for known. */
    static Optional<BestBlock> known(BlockEpoch request) {
        Requests.refuse(request);
        Optional<Bytes32> hash = Requests.optional32("hash", request.getHash()).filter(h -> !h.equals(Bytes32.ZEROES));
        return request.getHeight() == 0 ? Optional.empty() : hash.map(given -> new BestBlock(
                Requests.within("height", Integer.toUnsignedLong(request.getHeight()), 1, Integer.MAX_VALUE), given));
    }

    static BlockEpoch block(BestBlock block) {
        return BlockEpoch.newBuilder().setHash(Messages.bytes(block.hash())).setHeight(block.height()).build();
    }

    static PeerEvent peer(NodeNews.PeerEvent event) {
        return PeerEvent.newBuilder().setPubKey(event.nodeId().toHex()).setType(event.online()
                ? PeerEvent.EventType.PEER_ONLINE : PeerEvent.EventType.PEER_OFFLINE).build();
    }

    static ChannelEventUpdate channel(ChannelEvent event) {
        var message = ChannelEventUpdate.newBuilder();
        return switch (event) {
            case ChannelEvent.Pending pending -> message.setType(UpdateType.PENDING_OPEN_CHANNEL)
                    .setPendingOpenChannel(PendingUpdate.newBuilder().setTxid(Messages.bytes(pending.funding().txid()))
                            .setOutputIndex(pending.funding().index())).build();
            case ChannelEvent.Opened opened -> message.setType(UpdateType.OPEN_CHANNEL)
                    .setOpenChannel(ChannelMessages.channel(opened.channel())).build();
            case ChannelEvent.Active now when now.active() -> message.setType(UpdateType.ACTIVE_CHANNEL)
                    .setActiveChannel(Messages.channelPoint(now.funding())).build();
            case ChannelEvent.Active now -> message.setType(UpdateType.INACTIVE_CHANNEL)
                    .setInactiveChannel(Messages.channelPoint(now.funding())).build();
            case ChannelEvent.Closed closed -> message.setType(UpdateType.CLOSED_CHANNEL)
                    .setClosedChannel(PendingMessages.summary(closed.channel())).build();
            case ChannelEvent.Resolved over when over.funded() -> message.setType(UpdateType.FULLY_RESOLVED_CHANNEL)
                    .setFullyResolvedChannel(Messages.channelPoint(over.funding())).build();
            case ChannelEvent.Resolved never -> message.setType(UpdateType.CHANNEL_FUNDING_TIMEOUT)
                    .setChannelFundingTimeout(Messages.channelPoint(never.funding())).build();
        };
    }

    static GraphTopologyUpdate graph(GraphChange change) {
        return GraphTopologyUpdate.newBuilder()
                .addAllNodeUpdates(change.nodes().stream().map(NewsMessages::node).toList())
                .addAllChannelUpdates(change.policies().stream().map(NewsMessages::policy).toList())
                .addAllClosedChans(change.spent().stream().map(NewsMessages::spent).toList()).build();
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
