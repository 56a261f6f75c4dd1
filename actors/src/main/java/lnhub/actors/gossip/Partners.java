package lnhub.actors.gossip;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/**
 * Our public channels with a node. That is asked for each connection, and a stranger pays only once for thousands of
 * channels with himself. For one thread at a time.
 */
final class Partners {
    private final PublicKey us;
    private Optional<Node> indexed = Optional.empty();
    private Map<PublicKey, List<ShortChannelId>> byPartner = Map.of();
    /** Channels of others, since the index was made. */
    private long lookedAt;

    Partners(PublicKey us) {
        this.us = us;
    }

    List<ShortChannelId> channelsWith(PublicKey peer, Graph graph) {
        Optional<Node> we = graph.node(us);
        Optional<Node> he = graph.node(peer);
        if (we.isEmpty() || he.isEmpty()) {
            return List.of();
        }
        // The graph keeps the same map until one of our channels comes or goes.
        if (indexed.filter(then -> then.ids() == we.get().ids()).isEmpty()) {
            // After a start they do all the time: it is made anew only when doing without has cost as much.
            lookedAt += he.get().channels().size();
            if (lookedAt < we.get().channels().size()) {
                return he.get().channels().stream().filter(id -> we.get().ids().get(id).isPresent()).toList();
            }
            lookedAt = 0;
            byPartner = we.get().channels().stream()
                    .collect(Collectors.groupingBy(id -> otherEnd(graph.channel(id).orElseThrow())));
            indexed = we;
        }
        return byPartner.getOrDefault(peer, List.of());
    }

    private PublicKey otherEnd(Channel channel) {
        return channel.nodeId(channel.nodeId(0).equals(us) ? 1 : 0);
    }
}
