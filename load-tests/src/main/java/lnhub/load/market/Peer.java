package lnhub.load.market;

import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import lnhub.routing.forward.RelayPolicy;

/**
 * A peer of the hub. Its channels share one balance and one policy.
 *
 * @param outgoing the hub's directions of them, with the fees of the node whose place it takes
 * @param incoming the peer's directions
 * @param competing the directions of other nodes that lead to the peer
 */
public record Peer(int node, List<Network.Edge> outgoing, List<Network.Edge> incoming, List<Network.Edge> competing,
        long capacityMsat, Network.Edge largest) {

    static List<Peer> of(Network network, int hub) {
        return network.leaving(hub).stream()
                .collect(Collectors.groupingBy(Network.Edge::to, TreeMap::new, Collectors.toList())).values().stream()
                .map(outgoing -> of(network, outgoing)).toList();
    }

    private static Peer of(Network network, List<Network.Edge> outgoing) {
        Network.Edge largest = outgoing.stream().max(Comparator.comparingLong(Network.Edge::capacityMsat))
                .orElseThrow();
        return new Peer(largest.to(), outgoing, outgoing.stream().map(network::reverse).toList(),
                network.leaving(largest.to()).stream().filter(edge -> edge.to() != largest.from())
                        .map(network::reverse).toList(),
                outgoing.stream().mapToLong(Network.Edge::capacityMsat).sum(), largest);
    }

    /** What the real node asks on its largest channel with this peer. */
    public RelayPolicy realPolicy() {
        return largest.policy();
    }

    /** This fee, for any HTLC that the largest channel can carry. */
    public RelayPolicy policy(long baseMsat, long ppm) {
        return new RelayPolicy(baseMsat, ppm, 80, 1, largest.capacityMsat());
    }
}
