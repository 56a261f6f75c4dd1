package lnhub.load.market;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The market around one node, whose place the hub takes. */
public final class Market {
    private static final int DAY_HOURS = 24;

    private final World world;
    private final int node;
    private final List<Peer> peers;
    private final List<Routes> routes;
    private final RefillPrices refillPrices;

    /** Searches all routes, which takes some seconds. */
    public Market(World world, int node) {
        this.world = world;
        this.node = node;
        this.peers = Peer.of(world.network(), node);
        this.routes = IntStream.range(0, Sizes.COUNT).parallel()
                .mapToObj(size -> new Routes(world, node, peers, Sizes.amountMsat(size))).toList();
        this.refillPrices = new RefillPrices(world, node, peers);
    }

    /**
     * @param oneWayShare of the payments go from a source to a sink; the others cancel out
     * @param unevenStart whether the hub's channels begin with random balances, as all others have, or with half
     */
    public Scenario scenario(int days, double oneWayShare, boolean unevenStart) {
        List<Long> openingMsat = peers.stream().map(peer -> unevenStart
                ? (long) peer.outgoing().stream().mapToDouble(world::balanceMsat).sum() : peer.capacityMsat() / 2)
                .toList();
        return new Scenario(days, openingMsat, new Demand(world).payments(days, oneWayShare,
                payment -> payment.payer() != node && payment.payee() != node
                        && routes.get(payment.size()).couldPass(payment.payer(), payment.payee())));
    }

    /** The payments that could pass the hub. Every strategy meets the same ones; several may run at once. */
    public final class Scenario {
        private final int days;
        private final List<Long> openingMsat;
        private final List<Demand.Payment> payments;

        private Scenario(int days, List<Long> openingMsat, List<Demand.Payment> payments) {
            this.days = days;
            this.openingMsat = openingMsat;
            this.payments = payments;
        }

        public int payments() {
            return payments.size();
        }

        /** The hub's own funds at the start. */
        public double fundsBtc() {
            return openingMsat.stream().mapToLong(Long::longValue).sum() / 1e11;
        }

        public Outcome run(Strategy strategy) {
            SimulatedHub hub = new SimulatedHub(peers, openingMsat, refillPrices, strategy);
            Payers payers = new Payers(world, routes, hub);
            List<Long> feesByDayMsat = new ArrayList<>();
            int next = 0;
            for (int hours = 1; hours <= days * DAY_HOURS; hours++) {
                hub.nextHour();
                strategy.adjust(hub);
                while (next < payments.size() && payments.get(next).second() < hours * SimulatedHub.HOUR_SECONDS) {
                    payers.pay(payments.get(next++));
                }
                if (hours % DAY_HOURS == 0) {
                    feesByDayMsat.add(hub.feesMsat());
                }
            }
            return hub.outcome(feesByDayMsat);
        }
    }
}
