package lnhub.load.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import lnhub.load.fees.SimpleRebalancer;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.CompressedGossip;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two users, with the hub and a competitor between them. Everybody but the hub asks 500 ppm. */
class MarketTest {
    private static final int HUB = 0;
    private static final int COMPETITOR = 1;
    private static final int PPM = 500;
    private static final long VAST_SAT = 1_000_000_000_000L;
    private static final Market.Scenario AMPLE = scenario(VAST_SAT);

    private static Network network(long hubCapacitySat) {
        return new Network(List.of(channel(HUB, 2, hubCapacitySat), channel(HUB, 3, hubCapacitySat),
                channel(COMPETITOR, 2, VAST_SAT), channel(COMPETITOR, 3, VAST_SAT)));
    }

    private static Market.Scenario scenario(long hubCapacitySat) {
        Network network = network(hubCapacitySat);
        return new Market(new World(network, 2), hub(network)).scenario(1, 0, false);
    }

    private static int hub(Network network) {
        return IntStream.range(0, network.nodes()).filter(node -> network.name(node) == HUB).findFirst().orElseThrow();
    }

    private static CompressedGossip.Entry channel(int first, int second, long capacitySat) {
        RelayPolicy policy = new RelayPolicy(0, PPM, 80, 1, capacitySat * 1000);
        return new CompressedGossip.Entry(capacitySat, new CompressedGossip.Half(first, policy, true),
                new CompressedGossip.Half(second, policy, true));
    }

    private static Strategy strategy(int openingPpm, Consumer<SimulatedHub> hourly) {
        return new Strategy() {
            @Override
            public RelayPolicy opening(Peer peer) {
                return peer.policy(0, openingPpm);
            }

            @Override
            public void adjust(SimulatedHub hub) {
                hourly.accept(hub);
            }
        };
    }

    private static void announce(SimulatedHub hub, RelayPolicy policy, Duration formerAcceptedFor) {
        IntStream.range(0, 2).forEach(peer -> hub.announce(peer, policy, formerAcceptedFor));
    }

    @ParameterizedTest
    @CsvSource({"100, 1", "499, 1", "501, 0"})
    void theCheaperOfTwoEqualRoutesGetsThePayments(int ppm, int share) {
        Outcome outcome = AMPLE.run(peer -> peer.policy(0, ppm));

        assertThat(AMPLE.payments()).isCloseTo(Demand.PAYMENTS_A_DAY / 8, withinPercentage(5));
        assertThat(outcome.settled()).isEqualTo((long) share * AMPLE.payments());
        assertThat((double) outcome.feesMsat())
                .isCloseTo(outcome.settled() * Demand.MEAN_MSAT * ppm / 1e6, withinPercentage(10));
        assertThat(outcome).isEqualTo(AMPLE.run(peer -> peer.policy(0, ppm)));
    }

    @ParameterizedTest
    @CsvSource({"PT0S, true", "PT6H, false"})
    void payersWithOldGossipAreRefusedUnlessTheFormerFeeIsAcceptedAndThenRetry(Duration accepted, boolean refused) {
        Outcome outcome = AMPLE.run(strategy(100, hub -> announce(hub, hub.peers().getFirst().policy(0, 200),
                accepted)));

        assertThat(outcome.failed()).isEqualTo(refused ? 2 : 0);
        assertThat(outcome.settled()).isEqualTo(AMPLE.payments());
        assertThat(outcome.updates()).isEqualTo(2);
    }

    @Test
    void anInboundDiscountWinsPayersOnceGossipHasBroughtIt() {
        RelayPolicy discounted = new RelayPolicy(0, 600, 80, 1, VAST_SAT, new InboundFee(0, -200));
        List<Long> hourly = new ArrayList<>();

        AMPLE.run(strategy(600, hub -> {
            announce(hub, discounted, Duration.ZERO);
            hourly.add(hub.account(0).forwardsOut() + hub.account(1).forwardsOut());
        }));

        assertThat(hourly.get(1)).isZero();
        assertThat(hourly.getLast()).isPositive();
    }

    @Test
    void smallChannelsRefuseForLackOfBalanceAndLoseNothing() {
        List<SimulatedHub> seen = new ArrayList<>();
        Network network = new Network(List.of(channel(HUB, 2, VAST_SAT), channel(HUB, 3, 1_000_000),
                channel(COMPETITOR, 2, VAST_SAT), channel(COMPETITOR, 3, VAST_SAT)));

        Outcome outcome = new Market(new World(network, 1), hub(network)).scenario(1, 0, false)
                .run(strategy(100, seen::add));

        SimulatedHub hub = seen.getFirst();
        assertThat(outcome.successShare()).isStrictlyBetween(0.5, 1.0);
        assertThat(hub.account(0).surplusMsat() + hub.account(1).surplusMsat()).isEqualTo(outcome.feesMsat());
    }

    /** Both channels are full, so no HTLC reaches the hub. */
    @Test
    void failuresAtTheIncomingPeerCount() {
        Outcome outcome = AMPLE.run(strategy(100, hub -> IntStream.range(0, 2).mapToObj(hub::account)
                .forEach(account -> account.move(account.receivableMsat()))));

        assertThat(outcome.settled()).isZero();
        assertThat(outcome.failed()).isPositive();
        assertThat(outcome.successShare()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void theOpeningBalancesAreTheFundsAndCostNothingToRestore(boolean uneven) {
        List<SimulatedHub> seen = new ArrayList<>();
        Network network = network(VAST_SAT);
        Market.Scenario scenario = new Market(new World(network, 2), hub(network)).scenario(1, 0, uneven);

        Outcome outcome = scenario.run(strategy(2 * PPM, seen::add));

        long first = seen.getFirst().account(0).sendableMsat();
        long second = seen.getFirst().account(1).sendableMsat();
        assertThat(first != second).isEqualTo(uneven);
        assertThat(scenario.fundsBtc()).as("with both reserves")
                .isCloseTo((first + second + 2 * VAST_SAT * 10) / 1e11, withinPercentage(0.001));
        assertThat(outcome.netMsat()).isZero();
    }

    /** The circle has three hops that charge: the first peer, the competitor and the second peer. */
    @ParameterizedTest
    @CsvSource({"1500000, 1500000", "1499999, 0"})
    void rebalancingAndRestoringPayTheFeesOfTheCircle(long maxFeeMsat, long paidMsat) {
        Outcome outcome = AMPLE.run(strategy(2 * PPM, hub -> {
            if (hub.hour() == 0) {
                hub.rebalance(0, 1, 1_000_000_000, maxFeeMsat);
            }
        }));

        assertThat(outcome.rebalancingMsat()).isEqualTo(paidMsat);
        assertThat(outcome.restoringMsat()).isCloseTo(paidMsat, withinPercentage(1));
        assertThat(outcome.netMsat()).isEqualTo(-outcome.rebalancingMsat() - outcome.restoringMsat());
    }

    /** One channel has a fifth of its capacity, the other four fifths. The circle costs 1,500 ppm. */
    @ParameterizedTest
    @CsvSource({"2999, 0", "3000, 9000000"})
    void theSimpleRebalancerPaysHalfOfTheFeeAtMostAndKeepsTheBudget(int ppm, long paidMsat) {
        Outcome outcome = AMPLE.run(new SimpleRebalancer(strategy(ppm, hub -> {
            if (hub.hour() == 0) {
                hub.account(0).move(-300 * VAST_SAT);
                hub.account(1).move(300 * VAST_SAT);
            }
        })));

        assertThat(outcome.rebalancingMsat()).isEqualTo(paidMsat);
    }

    @ParameterizedTest
    @CsvSource({"0", "0.4"})
    void demandHasItsMeanAndItsOneWayShare(double share) {
        World world = new World(GeneratedNetwork.of(300, 1), 1);
        List<Demand.Payment> payments = new Demand(world).payments(1, share, _ -> true);

        double volume = payments.stream().mapToDouble(Demand.Payment::amountMsat).sum();
        double fromSources = payments.stream().mapToDouble(payment -> payment.amountMsat()
                * ((world.users().get(payment.payer()).source() ? 1 : 0)
                - (world.users().get(payment.payee()).source() ? 1 : 0))).sum();
        assertThat(volume / payments.size()).isCloseTo(Demand.MEAN_MSAT, withinPercentage(3));
        assertThat(fromSources / volume).isBetween(share - 0.03, share + 0.03);
    }

    /** 1,000,000 sat over a channel of 2,000,000 with a delta of 80. */
    @ParameterizedTest
    @CsvSource({"LND, 1200, 3055556", "LDK, 2942440, 0"})
    void weightsAreTheDefaults(Implementation software, double penaltyMsat, double threeHopsMsat) {
        Network.Edge edge = new Network(List.of(channel(0, 1, 2_000_000))).edges().getFirst();

        assertThat(software.penalty(1_000_000_000, edge)).isCloseTo(penaltyMsat, withinPercentage(0.1));
        assertThat(software.route(1_000_000_000, 3)).isCloseTo(threeHopsMsat, withinPercentage(0.1));
    }

    @Test
    void theGeneratedGraphHasTheStatisticsOfTheRealOne() {
        Network network = GeneratedNetwork.of(GeneratedNetwork.NODES, 1);

        assertThat(network.edges().size() / 2).isCloseTo(31_917, withinPercentage(10));
        assertThat(network.edges().stream().mapToDouble(Network.Edge::capacityMsat).sum() / 2e11)
                .isCloseTo(4_976, withinPercentage(15));
        assertThat(network.hubs(1_000, 100).size()).isCloseTo(102, withinPercentage(10));
    }
}
