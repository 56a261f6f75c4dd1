package lnhub.actors.node;

import java.util.Optional;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.GraphView;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.gossip.LocalGossip;

/** Our latest channel_update for a channel, under the name by which somebody pays over it. */
record OwnUpdates(NodeChannels channels, GraphView graph, NodeSigner signer) {

    Optional<ChannelUpdate> find(ShortChannelId name) {
        ShortChannelId id = channels.idOf(name);
        return graph.ownUpdate(id, signer.nodeId())
                .map(update -> id.equals(name) ? update : LocalGossip.signed(update, name, signer));
    }
}
