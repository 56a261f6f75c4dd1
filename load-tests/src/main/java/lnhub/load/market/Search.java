package lnhub.load.market;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/**
 * The lightest paths from or to one node, for each number of hops (Bellman-Ford by layers). lnd's weight of a route is
 * not a sum over its hops, so one best path per node would not do.
 */
final class Search {
    static final int MAX_HOPS = 5;
    static final float NONE = Float.POSITIVE_INFINITY;

    private final int[] first;
    private final int[] next;
    private final float[] weights;

    private Search(int nodes, List<Network.Edge> edges, ToIntFunction<Network.Edge> near,
            ToIntFunction<Network.Edge> far, ToDoubleFunction<Network.Edge> weight) {
        List<Network.Edge> sorted = edges.stream().sorted(Comparator.comparingInt(near)).toList();
        first = new int[nodes + 1];
        next = sorted.stream().mapToInt(far).toArray();
        weights = new float[sorted.size()];
        for (int i = 0; i < sorted.size(); i++) {
            first[near.applyAsInt(sorted.get(i)) + 1]++;
            weights[i] = (float) weight.applyAsDouble(sorted.get(i));
        }
        Arrays.parallelPrefix(first, Integer::sum);
    }

    /** For paths that begin at the origin. */
    static Search forward(int nodes, List<Network.Edge> edges, ToDoubleFunction<Network.Edge> weight) {
        return new Search(nodes, edges, Network.Edge::from, Network.Edge::to, weight);
    }

    /** For paths that end at the origin. */
    static Search backward(int nodes, List<Network.Edge> edges, ToDoubleFunction<Network.Edge> weight) {
        return new Search(nodes, edges, Network.Edge::to, Network.Edge::from, weight);
    }

    /**
     * @param ownHop the weight of each edge at the origin; NaN: they weigh as any other
     * @return weights by number of hops and node; {@link #NONE} unless lighter than with fewer hops
     */
    float[][] from(int origin, double ownHop) {
        int nodes = first.length - 1;
        float[][] layers = new float[MAX_HOPS + 1][nodes];
        Arrays.stream(layers).forEach(layer -> Arrays.fill(layer, NONE));
        layers[0][origin] = 0;
        float[] best = layers[0].clone();
        for (int hops = 1; hops <= MAX_HOPS; hops++) {
            boolean own = hops == 1 && !Double.isNaN(ownHop);
            for (int node = 0; node < nodes; node++) {
                float here = layers[hops - 1][node];
                for (int edge = first[node]; here != NONE && edge < first[node + 1]; edge++) {
                    float there = own ? (float) ownHop : here + weights[edge];
                    if (there < best[next[edge]]) {
                        best[next[edge]] = there;
                        layers[hops][next[edge]] = there;
                    }
                }
            }
        }
        return layers;
    }
}
