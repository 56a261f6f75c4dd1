package lnhub.actors.gossip;

import lnhub.routing.graph.Graph;

/** A synced graph that a test writes in place of the gossip actor. */
public record PublishedGraph(GraphView view) {
    public PublishedGraph {
        view.synced();
    }

    public Graph get() {
        return view.graph();
    }

    public void set(Graph graph) {
        view.publish(graph);
    }
}
