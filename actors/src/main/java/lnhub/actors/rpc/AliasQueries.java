package lnhub.actors.rpc;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.units.VisibleText;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** What the peers of our channels call themselves, as far as gossip has told. */
public record AliasQueries(ApiServices services) {
    public Map<ShortChannelId, String> peerAliases(Set<ShortChannelId> channels) {
        Graph graph = services.graph();
        Map<ShortChannelId, String> aliases = new HashMap<>();
        for (ShortChannelId channel : channels) {
            services.channels().all().get(channel).map(NodeChannel::peer)
                    .or(() -> graph.channel(channel).map(known ->
                            RouteQueries.other(known, services.facts().nodeId())))
                    .flatMap(graph::node).flatMap(Node::announcement)
                    .ifPresent(told -> aliases.put(channel, VisibleText.alias(told.alias())));
        }
        return aliases;
    }

    public Optional<String> alias(PublicKey node) {
        return services.graph().node(node).flatMap(Node::announcement).map(told -> VisibleText.alias(told.alias()));
    }
}
