package lnhub.routing.path;

import java.lang.ref.SoftReference;
import java.util.function.Supplier;
import lnhub.routing.graph.Graph;

/** The path finder for the graph of the moment. For all threads: several that need a new one wait for the same. */
public final class CurrentPathFinder {
    private final Supplier<Graph> graph;
    /** Softly: until the next search, which may never come, it keeps a graph that strangers can replace whole. */
    private SoftReference<PathFinder> last = new SoftReference<>(null);

    public CurrentPathFinder(Supplier<Graph> graph) {
        this.graph = graph;
    }

    public synchronized PathFinder get() {
        PathFinder known = last.get();
        PathFinder finder = known == null ? PathFinder.of(graph.get()) : known.following(graph.get());
        last = new SoftReference<>(finder);
        return finder;
    }
}
