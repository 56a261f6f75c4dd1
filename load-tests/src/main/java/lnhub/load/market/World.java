package lnhub.load.market;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * What a seed decides besides the payments: each payer's software and gossip delay, who pays and who is paid in
 * one-way flow, and the balances of other nodes' channels, which stay as they are.
 */
public final class World {
    /** The largest nodes pay and are paid. In the graph of February 2026 they have 97 % of the capacity. */
    static final int MAX_USERS = 1_000;
    static final int MAX_DELAY_HOURS = 6;

    private static final double LND_SHARE = 0.75;

    private final Network network;
    private final long seed;
    private final List<User> users;
    private final double[] balanceShares;

    /** @param source whether one-way flow starts here; else it ends here */
    record User(Implementation software, int gossipDelayHours, boolean source) {
    }

    public World(Network network, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        this.network = network;
        this.users = IntStream.range(0, Math.min(MAX_USERS, network.nodes())).mapToObj(_ -> new User(
                random.nextDouble() < LND_SHARE ? Implementation.LND : Implementation.LDK,
                1 + random.nextInt(MAX_DELAY_HOURS), random.nextBoolean())).toList();
        this.balanceShares = random.doubles(network.edges().size() / 2).toArray();
        this.seed = random.nextLong();
    }

    public Network network() {
        return network;
    }

    /** By the number of their node. */
    List<User> users() {
        return users;
    }

    /** The same sequence each time. */
    SplittableRandom paymentRandom() {
        return new SplittableRandom(seed);
    }

    /**
     * The edges that carry this amount, apart from the hub's. A payer retries until it has found a route of those, and
     * what it tries before does not concern the hub.
     */
    List<Network.Edge> carrying(long amountMsat, int hub) {
        return network.edges().stream().filter(edge -> edge.from() != hub && edge.to() != hub
                && allows(edge, amountMsat) && amountMsat <= balanceMsat(edge)).toList();
    }

    static boolean allows(Network.Edge edge, long amountMsat) {
        return amountMsat >= edge.policy().htlcMinimumMsat() && amountMsat <= edge.policy().htlcMaximumMsat()
                && amountMsat < edge.capacityMsat()
                && edge.policy().feeMsat(amountMsat) <= Implementation.feeLimitMsat(amountMsat);
    }

    double balanceMsat(Network.Edge edge) {
        double share = balanceShares[edge.id() / 2];
        return edge.capacityMsat() * (edge.id() % 2 == 0 ? share : 1 - share);
    }
}
