package lnhub.actors.api;

/** @param second whether it is that of the edge's second node */
public record ChangedPolicy(GraphEdge edge, boolean second) {
}
