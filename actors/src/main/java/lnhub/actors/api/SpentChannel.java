package lnhub.actors.api;

/** @param height of the block that has spent its funding output */
public record SpentChannel(GraphEdge edge, int height) {
}
