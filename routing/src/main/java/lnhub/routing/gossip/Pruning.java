package lnhub.routing.gossip;

import java.util.Optional;
import java.util.function.Predicate;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Worth;

/** Which channels leave the graph (BOLT 7, "Pruning the Network View"). Ours only when they have ended. */
final class Pruning {
    private Pruning() {
    }

    /** The graph without the channels that are over. */
    static Graph of(Graph graph, GossipRules rules, int blockHeight, long nowSeconds) {
        return without(graph, channel -> isOver(channel, rules, blockHeight, nowSeconds));
    }

    /** The graph without those of them that are spent. */
    static Graph ofSpent(Graph graph, int blockHeight) {
        return without(graph, channel -> isGone(channel, blockHeight));
    }

    private static Graph without(Graph graph, Predicate<Channel> over) {
        Graph next = graph;
        for (Channel channel : graph.channels()) {
            if (over.test(channel)) {
                next = next.without(channel.shortChannelId());
            }
        }
        return next;
    }

    private static boolean isGone(Channel channel, int blockHeight) {
        return channel.spentHeight().filter(spent -> blockHeight - spent >= GossipRules.FORGET_BLOCKS).isPresent();
    }

    /**
     * Spent 72 blocks ago, or stale: BOLT 7 takes the older of the two latest updates, because both ends must be there
     * for a channel to be of use. One with no update at all is given two weeks of blocks.
     */
    private static boolean isOver(Channel channel, GossipRules rules, int blockHeight, long nowSeconds) {
        boolean stale = channel.hasUpdate()
                ? isStale(channel.direction(0), nowSeconds) || isStale(channel.direction(1), nowSeconds)
                : channel.shortChannelId().blockHeight() < blockHeight - 2016;
        return isGone(channel, blockHeight) || stale && !isOurs(channel, rules);
    }

    /** The next to give way, if the graph holds too much. */
    static Optional<Worth> surplus(Graph graph, GossipRules rules) {
        return graph.bytes() <= rules.maxGraphBytes() ? Optional.empty() : least(graph, rules);
    }

    /** Whether such a channel would stay. */
    static boolean hasRoom(Graph graph, GossipRules rules, Worth worth) {
        return graph.bytes() + worth.bytes() <= rules.maxGraphBytes()
                || least(graph, rules).filter(least -> least.compareTo(worth) < 0).isPresent();
    }

    private static Optional<Worth> least(Graph graph, GossipRules rules) {
        return graph.leastWorth(channel -> !isOurs(channel, rules));
    }

    private static boolean isStale(Optional<Direction> direction, long nowSeconds) {
        return direction.filter(known ->
                nowSeconds - known.update().timestamp() > GossipRules.STALE_SECONDS).isPresent();
    }

    static boolean isOurs(Channel channel, GossipRules rules) {
        return channel.nodeId(0).equals(rules.nodeId()) || channel.nodeId(1).equals(rules.nodeId());
    }
}
