package lnhub.load.market;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * All about routes that the hub's policies do not change, for one size of payment: each payer's best ways into the hub,
 * the best ways out of it to each payee, and the best route between the two that avoids it.
 */
final class Routes {
    /** More peers than this are not considered at either end. */
    static final int MAX_LEGS = 10;

    private final World world;
    private final List<Peer> peers;
    private final long amountMsat;
    private final double[][] byHops;
    private final Leg[][] in;
    private final Leg[][][] out;
    private final float[][] around;

    /**
     * A way between the hub and a payer or payee.
     *
     * @param peer its place in the list of peers
     * @param hops with the hub's channel
     * @param weight of all its hops, without the hub's fee
     */
    record Leg(int peer, int hops, double weight) {
    }

    Routes(World world, int hub, List<Peer> peers, long amountMsat) {
        this.world = world;
        this.peers = peers;
        this.amountMsat = amountMsat;
        int users = world.users().size();
        int kinds = Implementation.values().length;
        this.byHops = new double[kinds][];
        this.in = new Leg[users][];
        this.out = new Leg[kinds][users][];
        this.around = new float[users][users];
        List<Network.Edge> edges = world.carrying(amountMsat, hub);
        for (Implementation software : Implementation.values()) {
            byHops[software.ordinal()] = IntStream.rangeClosed(0, 2 * Search.MAX_HOPS + 2)
                    .mapToDouble(hops -> software.route(amountMsat, hops)).toArray();
            ToDoubleFunction<Network.Edge> weight =
                    edge -> edge.policy().feeMsat(amountMsat) + software.penalty(amountMsat, edge);
            fromPayers(software, Search.forward(world.network().nodes(), edges, weight), weight);
            toPayees(software, Search.backward(world.network().nodes(), edges, weight));
        }
    }

    private void fromPayers(Implementation software, Search search, ToDoubleFunction<Network.Edge> weight) {
        double[] lastHop = peers.stream().mapToDouble(peer -> peer.incoming().stream()
                .filter(edge -> World.allows(edge, amountMsat)).mapToDouble(weight).min().orElse(Search.NONE))
                .toArray();
        double own = software.firstHop(amountMsat);
        IntStream.range(0, in.length).filter(payer -> world.users().get(payer).software() == software)
                .forEach(payer -> {
                    float[][] layers = search.from(payer, own);
                    in[payer] = legs(software, layers, peer -> peers.get(peer).node() == payer
                            && amountMsat < peers.get(peer).largest().capacityMsat() ? own : lastHop[peer]);
                    for (int payee = 0; payee < around.length; payee++) {
                        double best = Search.NONE;
                        for (int hops = 1; hops <= Search.MAX_HOPS; hops++) {
                            best = Math.min(best, layers[hops][payee] + route(software, hops));
                        }
                        around[payer][payee] = (float) best;
                    }
                });
    }

    private void toPayees(Implementation software, Search search) {
        double[] hubHop = peers.stream().map(Peer::largest).mapToDouble(edge ->
                amountMsat < edge.capacityMsat() ? software.penalty(amountMsat, edge) : Search.NONE).toArray();
        for (int payee = 0; payee < in.length; payee++) {
            out[software.ordinal()][payee] = legs(software, search.from(payee, Double.NaN), peer -> hubHop[peer]);
        }
    }

    /** The best leg through each of the best peers, ranked as if the other leg had two hops. */
    private Leg[] legs(Implementation software, float[][] layers, IntToDoubleFunction hubHop) {
        Comparator<Leg> lighter = Comparator.comparingDouble(leg -> leg.weight + route(software, leg.hops + 2));
        List<Leg> best = new ArrayList<>();
        for (int peer = 0; peer < peers.size(); peer++) {
            List<Leg> ways = new ArrayList<>();
            for (int hops = 0; hops < Search.MAX_HOPS; hops++) {
                double weight = layers[hops][peers.get(peer).node()] + hubHop.applyAsDouble(peer);
                if (weight < Search.NONE) {
                    ways.add(new Leg(peer, hops + 1, weight));
                }
            }
            ways.stream().min(lighter).ifPresent(best::add);
        }
        return best.stream().sorted(lighter).limit(MAX_LEGS).toArray(Leg[]::new);
    }

    long amountMsat() {
        return amountMsat;
    }

    Leg[] in(int payer) {
        return in[payer];
    }

    Leg[] out(Implementation software, int payee) {
        return out[software.ordinal()][payee];
    }

    /** The weight of the best route that avoids the hub; {@link Search#NONE} if there is none. */
    float around(int payer, int payee) {
        return around[payer][payee];
    }

    /** The weight of a route through the hub, without the hub's fee. */
    double through(Implementation software, Leg into, Leg outOf) {
        return into.weight + outOf.weight + route(software, into.hops + outOf.hops);
    }

    private double route(Implementation software, int hops) {
        return byHops[software.ordinal()][hops];
    }

    /** Whether this payment would take the hub if the hub asked for no fee. */
    boolean couldPass(int payer, int payee) {
        Implementation software = world.users().get(payer).software();
        for (Leg into : in[payer]) {
            for (Leg outOf : out(software, payee)) {
                if (into.peer != outOf.peer && through(software, into, outOf) < around[payer][payee]) {
                    return true;
                }
            }
        }
        return false;
    }
}
