package lnhub.actors.api;

import java.util.List;

/**
 * @param channelCount with those that are ours and not public, as is the capacity
 * @param channels the public ones
 */
public record NetworkNode(GraphNode node, int channelCount, long capacitySat, List<GraphEdge> channels) {
}
