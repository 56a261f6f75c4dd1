package lnhub.routing.fees;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.fees.FeeSettings.Mode;
import lnhub.routing.fees.PeerSignals.Control;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.RandomNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A node with a default fee of 400 ppm, whose peers have one channel of 10,000,000 sat each. Amounts in the tables are
 * in percent of that.
 */
class FeeEngineTest {
    private static final long CAPACITY_MSAT = 10_000_000_000L;
    private static final long PERCENT = CAPACITY_MSAT / 100;
    private static final long HOUR_MS = 3_600_000;
    private static final int WEEK_HOURS = 168;
    private static final FeeSettings AUTO = FeeSettings.DEFAULT.with(Mode.AUTO);
    private static final FeeSettings REBALANCING = new FeeSettings(Mode.AUTO, 10, 5_000, true, 10_000_000);

    private final List<Peer> peers = IntStream.range(0, 4).mapToObj(Peer::new).toList();
    private final Peer peer = peers.getFirst();
    private FeeSettings settings = AUTO;
    private FeeEngine.State state = FeeEngine.State.FIRST;
    private long nowMs = 3_000L * WEEK_HOURS * HOUR_MS;
    private final List<RebalanceCosts.Cost> costs = new ArrayList<>();
    private List<Rebalance> rebalances = List.of();

    private static final class Peer {
        private final int number;
        private final ChannelRef ref;
        private long balanceMsat = 50 * PERCENT;
        private RelayPolicy policy = fee(400);
        private Control control = Control.DEFAULT;
        private Traffic traffic = Traffic.NONE;
        private boolean online = true;
        private OptionalLong othersPpm = OptionalLong.empty();
        private long returnPpm;
        private OptionalLong paidPpm = OptionalLong.empty();

        Peer(int number) {
            this.number = number;
            this.ref = new ChannelRef(Bytes32.fromHex("%064x".formatted(number)));
        }

        void carry(long inPercent, long outPercent) {
            balanceMsat += (inPercent - outPercent) * PERCENT;
            traffic = new Traffic(inPercent * PERCENT, outPercent * PERCENT, outPercent,
                    outPercent * PERCENT * ppm() / 1_000_000);
        }

        long ppm() {
            return policy.feeProportionalMillionths();
        }

        PeerSignals signals() {
            return new PeerSignals(RandomNetwork.nodeId(number), online, List.of(new PeerSignals.Channel(ref,
                    CAPACITY_MSAT, balanceMsat, CAPACITY_MSAT, policy, control)), traffic, othersPpm, returnPpm,
                    paidPpm);
        }
    }

    /** One round, so many hours later. @return the decisions on the first peer */
    private List<FeeDecision> after(int hours) {
        nowMs += hours * HOUR_MS;
        FeeEngine.Round round = FeeEngine.round(state, peers.stream().map(Peer::signals).toList(),
                new RebalanceCosts(costs, nowMs), settings, nowMs);
        state = round.state();
        rebalances = round.rebalances();
        for (Peer one : peers) {
            one.traffic = Traffic.NONE;
            round.decisions().stream().filter(decision -> settings.mode() == Mode.AUTO
                    && decision.channel().equals(one.ref)).forEach(decision -> {
                        one.policy = decision.after();
                        one.control = Control.ENGINE;
                    });
        }
        return round.decisions().stream().filter(decision -> decision.channel().equals(peer.ref)).toList();
    }

    private static RelayPolicy fee(long ppm) {
        return new RelayPolicy(1_000, ppm, 80, 1, CAPACITY_MSAT);
    }

    private static OptionalLong optional(Long value) {
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }

    private static Rebalance refill(int peer, long maxFeeMsat) {
        return new Rebalance(RandomNetwork.nodeId(peer), List.of(), 1_000_000_000, 0, 0, maxFeeMsat);
    }

    private static List<Rule> rules(List<FeeDecision> decisions) {
        return decisions.stream().flatMap(decision -> decision.rules().stream()).toList();
    }

    @ParameterizedTest
    @CsvSource({
        // mode, who has set the fee, that fee, others ask; the first fee
        "AUTO, UNPINNED, 2400, 2500, 2400", "AUTO, UNPINNED, 30, 2500, 30", "AUTO, UNPINNED, 9000, 50, 5000",
        "AUTO, ENGINE, 2400, 50, 2400", "AUTO, DEFAULT, 100, 2500, 2500", "AUTO, DEFAULT, 100, 50, 400",
        "AUTO, DEFAULT, 100, 0, 400", "AUTO, DEFAULT, 100, , 400", "SUGGEST, PINNED, 2400, 50, 2400",
        "SUGGEST, UNPINNED, 2400, 50, 2400", "SUGGEST, DEFAULT, 100, 2500, 2500"})
    void theMarginStartsFromTheChannelsOwnFeeOrFromWhatOthersAsk(Mode mode, Control control, long fee, Long others,
            long first) {
        settings = AUTO.with(mode);
        peer.balanceMsat = CAPACITY_MSAT;
        peer.control = control;
        peer.policy = fee(fee);
        peer.othersPpm = optional(others);

        FeeDecision decision = after(0).getFirst();

        assertThat(decision.rules()).startsWith(Rule.START);
        assertThat(decision.marginPpm()).isEqualTo(first);
        assertThat(decision.after()).isEqualTo(fee(first));
        assertThat(after(1)).isEmpty();
    }

    /** The engine has set a margin of 400 and a premium of 120 ppm. */
    @ParameterizedTest
    @CsvSource({
        // who has set the fee since, that fee; the margin and the premium an hour later
        "UNPINNED, 2400, 2400, 0", "UNPINNED, 100, 100, 0", "UNPINNED, 520, 400, 120", "DEFAULT, 100, 700, 0"})
    void theMarginStartsAgainFromAnotherFeeOrWithAnotherChannel(Control control, long fee, long margin, long premium) {
        after(0);
        peer.carry(0, 13);
        after(12);
        peer.carry(50, 0);
        peer.othersPpm = OptionalLong.of(700);
        peer.control = control;
        peer.policy = fee(fee);

        assertThat(after(1)).singleElement().extracting(FeeDecision::marginPpm, FeeDecision::premiumPpm)
                .containsExactly(margin, premium);
    }

    /** The first channel has the engine's 400 ppm. */
    @ParameterizedTest
    @CsvSource({"UNPINNED, 2400, 2400", "UNPINNED, 1, 400", "DEFAULT, 2400, 400", "PINNED, 2400, "})
    void ofTwoChannelsWithAPeerTheHigherFeeCounts(Control control, long fee, Long both) {
        after(0);
        PeerSignals one = peer.signals();
        PeerSignals two = new PeerSignals(one.peer(), true, List.of(one.channels().getFirst(), new PeerSignals.Channel(
                peers.getLast().ref, CAPACITY_MSAT, 50 * PERCENT, CAPACITY_MSAT, fee(fee), control)), Traffic.NONE,
                OptionalLong.empty(), 0, OptionalLong.empty());

        List<FeeDecision> decisions = FeeEngine.round(state, List.of(two), new RebalanceCosts(costs, nowMs), settings,
                nowMs + HOUR_MS).decisions();

        assertThat(decisions).extracting(FeeDecision::after).isEqualTo(both == null ? List.of()
                : Collections.nCopies(both == 400 ? 1 : 2, fee(both)));
    }

    @ParameterizedTest
    @CsvSource({
        // balance, sat that it sells a day, days; the margin then
        "100, 0, 2, 400", "100, 0, 3, 320", "100, 0, 6, 256", "100, 0, 365, 10", "25, 0, 365, 10", "24, 0, 365, 400",
        "100, 1000, 365, 10", "100, 200000, 365, 400"})
    void theMarginFallsTowardsTheFloorWhileTheBalanceDoesNotSell(int balance, long dailySat, int days, long margin) {
        peer.balanceMsat = balance * PERCENT;
        List<FeeDecision> decisions = new ArrayList<>(after(0));
        peer.othersPpm = OptionalLong.of(50);
        for (int day = 0; day < days; day++) {
            peer.traffic = new Traffic(dailySat * 1000, dailySat * 1000, Long.signum(dailySat), 0);
            decisions.addAll(after(24));
        }

        assertThat(decisions.getLast().marginPpm()).isEqualTo(margin);
        assertThat(rules(decisions).contains(Rule.IDLE)).isEqualTo(margin < 400);
    }

    @ParameterizedTest
    @CsvSource({"1, 400, 520", "2, 520, 676", "3, 676, 879"})
    void aFeeAtWhichTheBalanceKeepsSellingOutBecomesTheMargin(int times, long margin, long fee) {
        FeeDecision last = sellOut(times);

        assertThat(List.of(last.marginPpm(), peer.ppm())).containsExactly(margin, fee);
    }

    @Test
    void aRisenMarginFallsWhenNobodyPaysIt() {
        sellOut(3);
        after(72);
        assertThat(peer.ppm()).as("without its premium").isEqualTo(676);

        assertThat(after(72)).singleElement().extracting(FeeDecision::marginPpm).isEqualTo(540L);
    }

    private FeeDecision sellOut(int times) {
        List<FeeDecision> decisions = after(0);
        for (int i = 0; i < times; i++) {
            peer.carry(0, 20);
            decisions = after(12);
            peer.balanceMsat = 50 * PERCENT;
        }
        return decisions.getFirst();
    }

    @Test
    void aFeeOfNothingRisesWhenTheBalanceIsScarce() {
        settings = new FeeSettings(Mode.AUTO, 0, 5_000, false, 0);
        peer.policy = fee(0);
        peer.control = Control.UNPINNED;
        after(0);
        peer.carry(0, 13);
        after(12);

        assertThat(peer.ppm()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 400", "0, 12, 400", "0, 13, 520", "20, 20, 400"})
    void thePremiumRisesWhenTheBalanceWouldLastUnderThreeDays(int in, int out, long ppm) {
        assertThat(rules(after(0))).containsExactly(Rule.START);
        peer.carry(in, out);

        assertThat(rules(after(12))).isEqualTo(ppm == 400 ? List.of() : List.of(Rule.SCARCE));
        assertThat(peer.policy).extracting(RelayPolicy::feeProportionalMillionths,
                policy -> (long) policy.inbound().proportionalMillionths(), RelayPolicy::feeBaseMsat)
                .containsExactly(ppm, 400 - ppm, 1_000L);
    }

    @Test
    void thePremiumRisesOnlyWhileItIsPaidAndFallsWhenTheBalanceLiesIdle() {
        after(0);
        peer.carry(0, 24);
        after(12);

        assertThat(after(12)).isEmpty();
        assertThat(rules(after(72))).containsExactly(Rule.IDLE);
        assertThat(peer.ppm()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({
        // balance, others ask, the peer asks, refilling has cost, premium
        "50, 0, 0, , 0", "50, 500, 500, , 200", "25, 500, 500, , 500", "26, 500, 500, , 500",
        "90, 500, 500, , 0", "25, 500, 500, 300, 150", "25, 0, 4000000000, , 1250"})
    void thePremiumCoversAShareOfRefilling(int balance, long others, long back, Long paid, long premium) {
        peer.balanceMsat = balance * PERCENT;
        peer.othersPpm = OptionalLong.of(others);
        peer.control = Control.UNPINNED;
        peer.returnPpm = back;
        peer.paidPpm = optional(paid);

        assertThat(after(0).getFirst().premiumPpm()).isEqualTo(premium);
    }

    /** The peer has an empty channel and asks much towards us, so its premium is 2,000 ppm. */
    @ParameterizedTest
    @CsvSource({"0, 200", "3900, 200", "4100, 400", "17000, 1600"})
    void aLargeDiscountMustBeCoveredByFeesEarnedWithThePeer(long earnedSat, int discount) {
        peer.balanceMsat = 0;
        peer.returnPpm = 2_500;
        peer.traffic = new Traffic(0, 0, 0, earnedSat * 1000);

        assertThat(after(0).getFirst().premiumPpm()).isEqualTo(2_000);
        assertThat(peer.policy.inbound().proportionalMillionths()).isEqualTo(-discount);
    }

    @ParameterizedTest
    @CsvSource({"100, 1", "25, 1", "24, 4", "7, 4", "6, 16", "1, 64", "0, 1024"})
    void theValveHasCoarseSteps(int balance, int divisor) {
        peer.balanceMsat = balance * PERCENT;
        after(0);

        assertThat(peer.policy.htlcMaximumMsat()).isEqualTo(CAPACITY_MSAT / divisor);
    }

    @Test
    void aBalanceThatRunsOutGetsOneUpdateOutOfTurn() {
        after(0);
        peer.carry(0, 40);
        assertThat(rules(after(1))).containsExactly(Rule.SCARCE, Rule.EMERGENCY, Rule.VALVE);

        peer.carry(0, 9);
        assertThat(after(1)).isEmpty();
        assertThat(rules(after(11))).containsExactly(Rule.SCARCE, Rule.VALVE);
    }

    @ParameterizedTest
    @CsvSource({"10, 5000", "600, 700", "0, 0", "300, 300"})
    void whateverHappensTheLimitsHold(long floor, long ceiling) {
        settings = new FeeSettings(Mode.AUTO, floor, ceiling, false, 0);
        SplittableRandom random = new SplittableRandom(floor);
        List<Integer> all = new ArrayList<>();
        List<Integer> regular = new ArrayList<>();
        for (int hour = 0; hour < 10 * WEEK_HOURS; hour++) {
            for (Peer one : peers) {
                one.carry(random.nextInt(8) > 0 ? 0 : random.nextLong(101 - one.balanceMsat / PERCENT),
                        random.nextLong(1 + one.balanceMsat / PERCENT));
            }
            peer.returnPpm = random.nextLong(3_000);
            for (FeeDecision decision : after(1)) {
                assertThat(decision.rules()).isNotEmpty();
                assertThat(peer.ppm()).isBetween(floor, ceiling)
                        .isEqualTo(decision.marginPpm() + decision.premiumPpm());
                assertThat((long) -peer.policy.inbound().proportionalMillionths()).isBetween(0L, decision.premiumPpm());
                all.add(hour);
                if (!decision.rules().contains(Rule.EMERGENCY)) {
                    regular.add(hour);
                }
            }
        }

        assertThat(all.size()).isGreaterThan(regular.size()).isGreaterThan(50);
        IntStream.range(2, regular.size()).forEach(i ->
                assertThat(regular.get(i) - regular.get(i - 2)).isGreaterThanOrEqualTo(24));
        IntStream.range(3, all.size()).forEach(i -> assertThat(all.get(i) - all.get(i - 3)).isGreaterThanOrEqualTo(24));
    }

    @ParameterizedTest
    @CsvSource({"PINNED, true", "ENGINE, false", "DEFAULT, false"})
    void pinnedChannelsAndAbsentPeersAreLeftAlone(Control control, boolean online) {
        peer.control = control;
        peer.online = online;
        peer.carry(0, 45);

        assertThat(after(0)).isEmpty();
        assertThat(peers.getLast().control).isEqualTo(Control.ENGINE);
    }

    @Test
    void suggestionsDoNotBuildOnEachOther() {
        settings = new FeeSettings(Mode.SUGGEST, 10, 5_000, true, 10_000_000);
        peers.getLast().balanceMsat = CAPACITY_MSAT;
        for (int round = 0; round < 2; round++) {
            peer.carry(0, 15);
            assertThat(after(12)).singleElement().extracting(decision -> decision.after().feeProportionalMillionths())
                    .isEqualTo(520L);
            assertThat(rebalances).isEmpty();
            assertThat(after(1)).isEmpty();
        }
    }

    @Test
    void autoAppliesAtOnceWhatWasSuggested() {
        settings = AUTO.with(Mode.SUGGEST);
        peer.returnPpm = 2_000;
        RelayPolicy suggested = after(0).getFirst().after();
        settings = AUTO;

        after(1);

        assertThat(peer.policy).isEqualTo(suggested);
        assertThat(peer.ppm()).isEqualTo(800);
    }

    @Test
    void aClockThatWasFarAheadDoesNotStopDecisions() {
        after(10_000);
        peer.carry(0, 13);

        assertThat(rules(after(-10_000))).containsExactly(Rule.SCARCE);
    }

    @ParameterizedTest
    @CsvSource({
        // switched on, sold, the source's balance, spent today in sat; the fee limit in sat, or nothing
        "true, 45, 90, 0, 280", "true, 45, 90, 9900, 100", "true, 45, 90, 10000, ", "false, 45, 90, 0, ",
        "true, 45, 55, 0, ", "true, 20, 90, 0, "})
    void rebalancingPaysLessThanTheResaleAndKeepsTheBudget(boolean on, int sold, int source, long spent, Long limit) {
        settings = on ? REBALANCING : AUTO;
        peers.getLast().balanceMsat = source * PERCENT;
        after(0);
        peer.carry(0, sold);
        costs.add(new RebalanceCosts.Cost(nowMs, refill(1, 0), OptionalLong.of(spent * 1000)));
        after(12);

        assertThat(rebalances).isEqualTo(limit == null ? List.of() : List.of(new Rebalance(RandomNetwork.nodeId(0),
                List.of(RandomNetwork.nodeId(3)), 1_000_000_000, 280, 0, limit * 1000)));
        after(1);
        assertThat(rebalances).as("an hour later").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"90, false, 2", "65, false, 1", "90, true, 1"})
    void aSurplusIsSpentOnceAndAPeerIsNotRefilledWhileAPaymentIsOpen(int source, boolean open, int planned) {
        settings = REBALANCING;
        peers.getLast().balanceMsat = source * PERCENT;
        after(0);
        peers.subList(0, 2).forEach(one -> one.carry(0, 45));
        if (open) {
            costs.add(new RebalanceCosts.Cost(nowMs, refill(0, 1), OptionalLong.empty()));
        }
        after(12);

        assertThat(rebalances).hasSize(planned);
    }

    @Test
    void aSourceThatWouldSellItsBalanceItselfIsNotUsed() {
        settings = REBALANCING;
        peers.getLast().balanceMsat = CAPACITY_MSAT;
        after(0);
        peer.carry(0, 45);
        peers.getLast().carry(0, 15);
        after(12);

        assertThat(rebalances).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"23, 50, 50, 50", "200, , 90, ", "24, 50, 0, 50", "168, 50, 0, "})
    void aRebalancingCountsForADayAndItsPriceForAWeek(int hours, Long feeSat, long todaySat, Long ppm) {
        Rebalance paid = refill(0, 90_000);
        RebalanceCosts spent = new RebalanceCosts(List.of(new RebalanceCosts.Cost(0, paid,
                feeSat == null ? OptionalLong.empty() : OptionalLong.of(feeSat * 1000))), hours * HOUR_MS);

        assertThat(spent.todayMsat()).isEqualTo(todaySat * 1000);
        assertThat(spent.paidPpm(paid.target())).isEqualTo(ppm == null ? OptionalLong.empty() : OptionalLong.of(ppm));
    }

    @Test
    void whatOthersAskIsWeighedByCapacity() {
        assertThat(PeerSignals.cheapestTenthPpm(List.of(new PeerSignals.Offer(900, 50),
                new PeerSignals.Offer(1, 1), new PeerSignals.Offer(2, 1), new PeerSignals.Offer(300, 4))))
                .hasValue(300);
        assertThat(PeerSignals.cheapestTenthPpm(List.of())).isEmpty();
    }
}
