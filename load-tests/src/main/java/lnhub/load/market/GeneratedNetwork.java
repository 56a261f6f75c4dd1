package lnhub.load.market;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.CompressedGossip;

/** A random graph with the degrees, capacities and fees of the usable part of the public graph of February 2026. */
public final class GeneratedNetwork {
    /** As many as that graph has. */
    public static final int NODES = 6_250;

    private static final double[] SHARES = {0, .1, .25, .44, .5, .6, .75, .9, .97, .984, .99, .998, .9995, 1};
    private static final double[] DEGREES = {1, 1, 1, 1.5, 2, 3, 6, 19, 59, 100, 135, 448, 754, 1_813};
    private static final double[] CAPACITIES_SAT =
            {1e4, 2e5, 1e6, 2.5e6, 3e6, 5e6, 1e7, 2.1e7, 1e8, 2e8, 3e8, 5e8, 5e8, 7.2e8};
    private static final double[] FEES_PPM = {0, 1, 1, 70, 100, 274, 575, 2_000, 4_480, 5_000, 1e4, 5e4, 7.5e4, 1e6};
    private static final double[] BASE_FEES_MSAT = {0, 0, 0, 0, 17, 1e3, 1e3, 1e3, 2e3, 5e3, 1e4, 5e5, 1e7, 1e7};
    private static final int[] DELTAS = {80, 144, 40, 100, 34};
    /** Capacity rises with the degree of a channel's smaller end; this spread leaves the real correlation, 0.6. */
    private static final double CAPACITY_NOISE = 1.8;

    private record Ends(int first, int second, double size) {
    }

    private GeneratedNetwork() {
    }

    public static Network of(int nodes, long seed) {
        Random random = new Random(seed);
        int[] degrees = new int[nodes];
        List<Integer> sockets = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            degrees[node] = (int) Math.round(quantile(DEGREES, (node + 0.5) / nodes));
            sockets.addAll(Collections.nCopies(degrees[node], node));
        }
        Collections.shuffle(sockets, random);
        List<Ends> channels = new ArrayList<>();
        for (int i = 1; i < sockets.size(); i += 2) {
            int first = sockets.get(i - 1);
            int second = sockets.get(i);
            channels.add(new Ends(first, second,
                    Math.log(Math.min(degrees[first], degrees[second])) + CAPACITY_NOISE * random.nextGaussian()));
        }
        channels.sort(Comparator.comparingDouble(Ends::size));
        List<CompressedGossip.Entry> entries = new ArrayList<>();
        for (Ends ends : channels) {
            long capacitySat = Math.round(quantile(CAPACITIES_SAT, (entries.size() + 0.5) / channels.size()));
            entries.add(new CompressedGossip.Entry(capacitySat, half(ends.first, capacitySat, random),
                    half(ends.second, capacitySat, random)));
        }
        return new Network(entries);
    }

    private static CompressedGossip.Half half(int node, long capacitySat, Random random) {
        return new CompressedGossip.Half(node, new RelayPolicy(
                Math.round(quantile(BASE_FEES_MSAT, random.nextDouble())),
                Math.round(quantile(FEES_PPM, random.nextDouble())), DELTAS[random.nextInt(DELTAS.length)], 1_000,
                capacitySat * 990), true);
    }

    /** Interpolates the logarithm, since the values span orders of magnitude. */
    private static double quantile(double[] values, double share) {
        int above = 1;
        while (SHARES[above] < share) {
            above++;
        }
        double part = (share - SHARES[above - 1]) / (SHARES[above] - SHARES[above - 1]);
        return Math.expm1((1 - part) * Math.log1p(values[above - 1]) + part * Math.log1p(values[above]));
    }
}
