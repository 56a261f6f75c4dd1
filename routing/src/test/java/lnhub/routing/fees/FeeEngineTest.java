package lnhub.routing.fees;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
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

/** A node whose peers have one channel of 10,000,000 sat each. Amounts in the tables are in percent of that. */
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
    /** At the start of a period of trials. */
    private long nowMs = 3_000L * WEEK_HOURS * HOUR_MS;
    private final List<RebalanceCosts.Cost> costs = new ArrayList<>();
    private List<Rebalance> rebalances = List.of();

    private static final class Peer {
        private final int number;
        private final ChannelRef ref;
        private long balanceMsat = 50 * PERCENT;
        private RelayPolicy policy = new RelayPolicy(1_000, 100, 80, 1, CAPACITY_MSAT);
        private Control control = Control.DEFAULT;
        private Traffic traffic = Traffic.NONE;
        private boolean online = true;
        private long othersPpm;
        private long returnPpm;
        private OptionalLong paidPpm = OptionalLong.empty();

        Peer(int number) {
            this.number = number;
            this.ref = new ChannelRef(Bytes32.fromHex("%064x".formatted(number)));
        }

        void carry(long inPercent, long outPercent, long refusedPercent) {
            balanceMsat += (inPercent - outPercent) * PERCENT;
            traffic = new Traffic(inPercent * PERCENT, outPercent * PERCENT, outPercent,
                    outPercent * PERCENT * ppm() / 1_000_000, refusedPercent * PERCENT);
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

    private static Rebalance refill(int peer, long maxFeeMsat) {
        return new Rebalance(RandomNetwork.nodeId(peer), List.of(), 1_000_000_000, 0, 0, maxFeeMsat);
    }

    private static List<Rule> rules(List<FeeDecision> decisions) {
        return decisions.stream().flatMap(decision -> decision.rules().stream()).toList();
    }

    @ParameterizedTest
    @CsvSource({
        // in, out, refused, fee afterwards
        "0, 0, 0, 400", "0, 12, 0, 400", "0, 13, 0, 520", "20, 20, 0, 400",
        // Refusals count as flow, but can only double what was paid for.
        "0, 8, 0, 400", "0, 8, 8, 520", "0, 7, 1000, 400", "0, 0, 1000, 400", "20, 20, 1000, 400"})
    void thePremiumRisesWhenTheBalanceWouldLastUnderThreeDays(int in, int out, int refused, long ppm) {
        assertThat(rules(after(0))).containsExactly(Rule.START);
        peer.carry(in, out, refused);

        assertThat(rules(after(12))).isEqualTo(ppm == 400 ? List.of() : List.of(Rule.SCARCE));
        assertThat(peer.policy).extracting(RelayPolicy::feeProportionalMillionths,
                policy -> (long) policy.inbound().proportionalMillionths(), RelayPolicy::feeBaseMsat)
                .containsExactly(ppm, 400 - ppm, 1_000L);
    }

    @Test
    void thePremiumRisesOnlyWhileItIsPaidAndFallsWhenTheBalanceLiesIdle() {
        after(0);
        peer.carry(0, 24, 0);
        after(12);

        assertThat(after(12)).isEmpty();
        assertThat(rules(after(72))).containsExactly(Rule.IDLE);
        assertThat(peer.ppm()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({
        // balance, others ask, the peer asks, refilling has cost, premium
        "50, 0, 0, , 0", "50, 1000, 500, , 200", "25, 1000, 500, , 500", "26, 1000, 500, , 500",
        "90, 1000, 500, , 0", "25, 1000, 500, 300, 150", "25, 0, 4000000000, , 1250"})
    void thePremiumCoversAShareOfRefilling(int balance, long others, long back, Long paid, long premium) {
        peer.balanceMsat = balance * PERCENT;
        peer.othersPpm = others;
        peer.returnPpm = back;
        peer.paidPpm = paid == null ? OptionalLong.empty() : OptionalLong.of(paid);

        assertThat(after(0).getFirst().premiumPpm()).isEqualTo(premium);
    }

    /** The peer has an empty channel and asks much towards us, so its premium is 2,000 ppm. */
    @ParameterizedTest
    @CsvSource({"0, 200", "3900, 200", "4100, 400", "17000, 1600"})
    void aLargeDiscountMustBeCoveredByFeesEarnedWithThePeer(long earnedSat, int discount) {
        peer.balanceMsat = 0;
        peer.returnPpm = 2_500;
        peer.traffic = new Traffic(0, 0, 0, earnedSat * 1000, 0);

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
        peer.carry(0, 40, 0);
        assertThat(rules(after(1))).containsExactly(Rule.SCARCE, Rule.EMERGENCY, Rule.VALVE);

        peer.carry(0, 9, 0);
        assertThat(after(1)).isEmpty();
        assertThat(rules(after(11))).containsExactly(Rule.SCARCE, Rule.DISCOUNT, Rule.VALVE);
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
                        random.nextLong(1 + one.balanceMsat / PERCENT), random.nextLong(1_000));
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
        peer.carry(0, 45, 0);

        assertThat(after(0)).isEmpty();
        assertThat(peers.getLast().ppm()).isEqualTo(400);
    }

    @Test
    void suggestionsDoNotBuildOnEachOther() {
        settings = new FeeSettings(Mode.SUGGEST, 10, 5_000, true, 10_000_000);
        peers.getLast().balanceMsat = CAPACITY_MSAT;
        for (int round = 0; round < 2; round++) {
            peer.carry(0, 15, 0);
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
        peer.carry(0, 13, 0);

        assertThat(rules(after(-10_000))).containsExactly(Rule.SCARCE);
    }

    @ParameterizedTest
    @CsvSource({
        // volume of the tried peer and of those left alone, after 40 each; the margin then
        "40, 40, 600", "28, 40, 400", "20, 20, 600", "50, 80, 400", "0, 0, 400"})
    void aTriedMarginStaysOnlyIfItBeatsPeersThatWereLeftAlone(int tried, int leftAlone, long margin) {
        after(0);
        peers.forEach(one -> one.carry(40, 40, 0));
        assertThat(rules(after(WEEK_HOURS))).containsExactly(Rule.TRIAL);
        assertThat(peers).extracting(Peer::ppm).containsExactly(600L, 400L, 600L, 400L);

        peers.forEach(one -> one.carry(one.ppm() == 600 ? tried : leftAlone, one.ppm() == 600 ? tried : leftAlone, 0));
        List<FeeDecision> decisions = after(WEEK_HOURS);

        assertThat(peer.ppm()).isEqualTo(margin);
        assertThat(rules(decisions)).isEqualTo(margin == 600 ? List.of() : List.of(Rule.TRIAL_REVERTED));
    }

    @Test
    void aFailedTrialIsFollowedByOneInTheOtherDirection() {
        after(0);
        List<Long> margins = new ArrayList<>();
        for (int week = 0; week < 4; week++) {
            peers.forEach(one -> one.carry(one.ppm() == 600 ? 20 : 40, one.ppm() == 600 ? 20 : 40, 0));
            after(WEEK_HOURS);
            margins.add(peer.ppm());
        }

        assertThat(margins).startsWith(600L, 400L, 266L);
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
        peer.carry(0, sold, 0);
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
        peers.subList(0, 2).forEach(one -> one.carry(0, 45, 0));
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
        peer.carry(0, 45, 0);
        peers.getLast().carry(0, 15, 0);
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
        assertThat(PeerSignals.median(List.of(new PeerSignals.Offer(900, 5), new PeerSignals.Offer(1, 1),
                new PeerSignals.Offer(2, 1), new PeerSignals.Offer(300, 4)))).isEqualTo(300);
    }
}
