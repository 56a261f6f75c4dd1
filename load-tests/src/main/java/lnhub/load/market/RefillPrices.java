package lnhub.load.market;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What a circular payment costs the hub: the fees of the cheapest route from one peer to another, and back in. */
final class RefillPrices {
    private final World world;
    private final int hub;
    private final List<Peer> peers;
    private final Map<Integer, Search> searches = new ConcurrentHashMap<>();
    private final Map<Target, float[]> prices = new ConcurrentHashMap<>();

    private record Target(int peer, int size) {
    }

    RefillPrices(World world, int hub, List<Peer> peers) {
        this.world = world;
        this.hub = hub;
        this.peers = peers;
    }

    /** In parts per million; infinite if there is no route. */
    double ppm(int from, int to, long amountMsat) {
        return prices.computeIfAbsent(new Target(to, Sizes.of(amountMsat)), this::search)[from];
    }

    private float[] search(Target target) {
        long amountMsat = Sizes.amountMsat(target.size);
        Peer peer = peers.get(target.peer);
        float[][] layers = searches.computeIfAbsent(target.size, _ -> Search.backward(world.network().nodes(),
                world.carrying(amountMsat, hub), edge -> edge.policy().feeMsat(amountMsat)))
                .from(peer.node(), Double.NaN);
        double lastHop = peer.incoming().stream().filter(edge -> World.allows(edge, amountMsat))
                .mapToDouble(edge -> edge.policy().feeMsat(amountMsat)).min().orElse(Search.NONE);
        float[] ppm = new float[peers.size()];
        for (int from = 0; from < ppm.length; from++) {
            int node = peers.get(from).node();
            double fees = Arrays.stream(layers).mapToDouble(layer -> layer[node]).min().orElseThrow();
            ppm[from] = (float) ((fees + lastHop) * 1e6 / amountMsat);
        }
        return ppm;
    }
}
