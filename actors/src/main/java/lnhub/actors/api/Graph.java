package lnhub.actors.api;

import java.util.List;

public record Graph(List<GraphNode> nodes, List<GraphEdge> edges) {
}
