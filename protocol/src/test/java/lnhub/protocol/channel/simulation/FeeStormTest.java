package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TransactionCheck;
import lnhub.protocol.channel.limits.FeeExposure;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Warning;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;

/** Fee estimates jump between 1 and 500 satoshi per virtual byte with each block, and each side has its own. */
class FeeStormTest {
    private static final int LOWEST = 253;
    private static final long CAPACITY_SAT = 3_000_000;
    /** Without anchors, an HTLC below it has no output at the highest rate. */
    private static final long DUST_IN_A_STORM_MSAT = 70_000_000;
    /** The peer's mempool may ask for more than three times our estimate. */
    private static final Command.Close AT_ANY_RATE = new Command.Close(OptionalInt.empty(), OptionalInt.of(150_000));

    private static int feerate(Random random) {
        return (int) (LOWEST * Math.exp(random.nextDouble() * Math.log(500)));
    }

    /** With the default of max-dust-exposure-sat. */
    private static Pair open(CommitmentFormat format, long capacitySat, long pushMsat) {
        Pair pair = Pair.open(format, capacitySat, pushMsat);
        for (End end : List.of(pair.alice, pair.bob)) {
            end.node.policy = Records.with(end.node.policy, "maxDustExposureMsat", FeeExposure.TOLERATED_MSAT);
        }
        return pair;
    }

    private static void requireHealthy(Pair pair) {
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.sent(Warning.class).stream().map(Expect::text)).isEmpty();
            assertThat(end.sent(ErrorMessage.class).stream().map(Expect::text)).isEmpty();
            assertThat(end.state()).isInstanceOf(Normal.class);
        }
    }

    /** The rate follows, HTLCs of all sizes cross it, connections break: neither side refuses what the other does. */
    @Property(tries = 16, shrinking = ShrinkingMode.OFF)
    void noChannelCloses(@ForAll("formats") CommitmentFormat format, @ForAll long seed) {
        Random random = new Random(seed);
        Pair pair = Pair.open(format, CAPACITY_SAT, (long) (CAPACITY_SAT * 900 * random.nextDouble()));
        pair.checksTransactions = false;
        if (format.htlcPaysFee()) {
            // A rate that falls below his estimate under large HTLCs does close it, see RateThatNoBlockTakesTest.
            pair.bob.node.feeratePerKw = LOWEST;
        }
        for (int step = 0; step < 400; step++) {
            End end = random.nextBoolean() ? pair.alice : pair.bob;
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> payMuch(pair, end, step, random);
                case 3 -> block(pair, random);
                case 4 -> pair.hold = random.nextInt(3) > 0;
                case 5 -> {
                    if (random.nextInt(3) == 0) {
                        pair.disconnect();
                        pair.connect();
                    }
                }
                case 6, 7, 8, 9 -> {
                    if (end.signRequested) {
                        end.sign();
                    }
                }
                case 10, 11, 12, 13, 14 -> {
                    if (!end.wire.isEmpty()) {
                        pair.deliver(end);
                    }
                }
                default -> pair.step();
            }
            requireHealthy(pair);
        }
    }

    /** Without anchors each HTLC transaction pays the rate too: a peer does not let us take that much of its own. */
    @Example
    void nobodyProposesARateThatCostsAllHtlcsTooMuch() {
        Pair pair = open(CommitmentFormat.STATIC_REMOTE_KEY, CAPACITY_SAT, CAPACITY_SAT * 100);
        pair.hold = true;
        for (int i = 0; i < 12; i++) {
            pair.pay(pair.alice, i, 100_000_000);
        }
        pair.exchange();
        pair.alice.node.feeratePerKw = 100_000;
        CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref)).ifPresent(pair.alice::tell);
        pair.exchange();
        requireHealthy(pair);
        assertThat(pair.bob.commitments().feeratePerKw()).isBetween(50_000, 70_000);
    }

    /** What the peer has added costs the less the lower the rate is: it falls whatever there is. */
    @Example
    void theRateFallsThoughItIsStillDearForAllHtlcs() {
        Pair pair = open(CommitmentFormat.STATIC_REMOTE_KEY, 4 * CAPACITY_SAT, 4 * CAPACITY_SAT * 800);
        pair.hold = true;
        pair.checksTransactions = false;
        pair.alice.node.feeratePerKw = 15_000;
        pair.bob.node.feeratePerKw = 15_000;
        pair.alice.tell(new Command.ChangeFeerate(15_000));
        pair.exchange();
        for (int i = 0; i < 80; i++) {
            pair.pay(pair.bob, i, 75_000_000);
        }
        pair.exchange();
        assertThat(pair.alice.commitments().received().size()).isGreaterThan(70);
        pair.alice.node.feeratePerKw = 10_000;
        CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref)).ifPresent(pair.alice::tell);
        pair.exchange();
        requireHealthy(pair);
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(10_000);
    }

    /** Others leave themselves less room for fees than we do: what they can just pay for is good enough for us. */
    @Property(tries = 16, shrinking = ShrinkingMode.OFF)
    void aFunderMaySpendAllButItsReserve(@ForAll long seed) {
        Random random = new Random(seed);
        long capacitySat = 20_000 + random.nextInt(400_000);
        Pair pair = open(CommitmentFormat.ANCHORS, capacitySat, (long) (capacitySat * 850 * random.nextDouble()));
        pair.checksTransactions = false;
        for (int step = 0; step < 300; step++) {
            End end = random.nextBoolean() ? pair.alice : pair.bob;
            boolean up = pair.alice.entity.link.isUp();
            switch (random.nextInt(20)) {
                case 0, 1 -> payMuch(pair, pair.bob, step, random);
                case 2, 3, 4 -> spendAll(pair, step, up);
                case 5 -> changeFeerate(pair.alice, feerate(random), up);
                case 6 -> pair.hold = random.nextBoolean();
                case 7 -> {
                    pair.disconnect();
                    pair.connect();
                }
                case 8, 9, 10, 11 -> {
                    if (end.signRequested) {
                        end.sign();
                    }
                }
                default -> pair.step();
            }
            assertThat(pair.bob.sent(Warning.class).stream().map(Expect::text)).isEmpty();
            assertThat(pair.bob.state()).isInstanceOf(Normal.class);
        }
    }

    private static void spendAll(Pair pair, int step, boolean up) {
        Commitments commitments = pair.alice.commitments();
        Link link = pair.alice.entity.link;
        // When they are sent again, our HTLCs come before our fee rates: each must be paid for at the rate before too.
        List<Update> dearest = new ArrayList<>(link.proposed());
        dearest.add(new Update.Fee(FeeExposure.highestFeerate(commitments, link.unsigned())));
        Tally next = Tally.of(commitments, View.REMOTE_NEXT, dearest);
        long mostMsat = next.toOtherMsat() - next.feesMsat(1, 1)
                - commitments.params().remote().channelReserveSat() * 1000;
        if (up && mostMsat > 0) {
            pair.payUnchecked(pair.alice, 1_000_000 + step, mostMsat);
        }
    }

    private static void changeFeerate(End funder, int feeratePerKw, boolean up) {
        Commitments commitments = funder.commitments();
        List<Update> proposed = new ArrayList<>(funder.entity.link.proposed());
        boolean pending = !commitments.fees().isEmpty() || proposed.stream().anyMatch(Update.Fee.class::isInstance);
        proposed.add(new Update.Fee(feeratePerKw));
        Tally next = Tally.of(commitments, View.REMOTE_NEXT, proposed);
        if (up && !pending && (feeratePerKw < commitments.feeratePerKw() || next.toOtherMsat() > next.feesMsat(1, 0))) {
            funder.propose(new Update.Fee(feeratePerKw));
        }
    }

    private static void payMuch(Pair pair, End from, int step, Random random) {
        long own = from.commitments().localMsat();
        int burst = random.nextInt(4) == 0 ? 30 : 1;
        for (int i = 0; i < burst; i++) {
            long amountMsat = random.nextInt(3) == 0 ? (long) (own * random.nextDouble())
                    : random.nextLong(DUST_IN_A_STORM_MSAT);
            pair.pay(from, step * 100L + i, Math.max(1, amountMsat));
        }
    }

    private static void block(Pair pair, Random random) {
        pair.alice.node.feeratePerKw = feerate(random);
        CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref)).ifPresent(pair.alice::tell);
    }

    /** The estimates change while the fee is negotiated, messages are late or lost, processes die. */
    @Property(tries = 200, shrinking = ShrinkingMode.OFF)
    void everyCloseIsAgreedOn(@ForAll long seed) {
        Random random = new Random(seed);
        Pair pair = Pair.copy(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.checksTransactions = false;
        pair.alice.tell(new Command.Close());
        for (int step = 0; step < 60; step++) {
            End end = random.nextBoolean() ? pair.alice : pair.bob;
            switch (random.nextInt(12)) {
                case 0 -> {
                    end.node.feeratePerKw = feerate(random);
                    end.node.mempoolMinimum = LOWEST + random.nextInt(end.node.feeratePerKw - LOWEST + 1) / 4;
                }
                case 1 -> end.tell(new Command.PayDebts());
                case 2 -> {
                    if (random.nextBoolean()) {
                        end.crash();
                    }
                    pair.disconnect();
                    pair.connect();
                }
                default -> {
                    if (!end.wire.isEmpty()) {
                        pair.deliver(end);
                    }
                }
            }
        }
        pair.reconnect();
        if (!isClosing(pair.alice)) {
            pair.alice.tell(AT_ANY_RATE);
        }
        for (int tick = 0; tick < 300 && !(isClosing(pair.alice) && isClosing(pair.bob)); tick++) {
            pair.exchange();
            pair.alice.tell(new Command.PayDebts());
            pair.bob.tell(new Command.PayDebts());
        }
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.state()).isInstanceOf(Closing.class);
            assertThat(end.journal.replay()).isEqualTo(end.state());
            ChainTransaction close = ChainTransaction.parse(((Closing) end.state()).transaction());
            TransactionCheck.spendsFunding(((Closing) end.state()).transaction(), end.commitments().funding());
            assertThat(close.outputs()).hasSize(2);
        }
    }

    /** The last change of the fee rate crosses everything that closing together consists of. */
    @Property(tries = 50, shrinking = ShrinkingMode.OFF)
    void noFeerateKeepsAChannelFromClosing(@ForAll long seed) {
        Random random = new Random(seed);
        Pair pair = Pair.copy(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.checksTransactions = false;
        boolean asked = false;
        for (int step = 0; step < 120; step++) {
            End end = random.nextBoolean() ? pair.alice : pair.bob;
            switch (random.nextInt(18)) {
                case 0 -> {
                    block(pair, random);
                    end.node.mempoolMinimum = LOWEST + random.nextInt(pair.alice.node.feeratePerKw - LOWEST + 1) / 4;
                }
                case 1 -> {
                    end.node.nowMs += random.nextInt(150_000);
                    end.tell(new Command.PayDebts());
                }
                case 2 -> {
                    if (random.nextInt(4) == 0) {
                        end.crash();
                    }
                    if (random.nextInt(2) == 0) {
                        pair.disconnect();
                        pair.connect();
                    }
                }
                case 3 -> {
                    if (random.nextInt(3) == 0) {
                        end.tell(new Command.Close());
                    }
                }
                case 7 -> pair.pay(end, 1000 + step, 1_000_000 + random.nextInt(10_000_000));
                case 8, 9 -> pair.step();
                case 4, 5, 6 -> {
                    if (end.signRequested) {
                        end.sign();
                    }
                }
                default -> {
                    if (!end.wire.isEmpty()) {
                        pair.deliver(end);
                    }
                }
            }
            for (End one : List.of(pair.alice, pair.bob)) {
                assertThat(one.sent(ErrorMessage.class).stream().map(Expect::text)).isEmpty();
                assertThat(one.sent(Warning.class).stream().map(Expect::text)
                        .filter(text -> !text.contains("closing fee"))).isEmpty();
            }
        }
        pair.reconnect();
        pair.alice.tell(AT_ANY_RATE);
        for (int tick = 0; tick < 300 && !(isClosing(pair.alice) && isClosing(pair.bob)); tick++) {
            pair.exchange();
            pair.alice.node.nowMs += 60_000;
            pair.bob.node.nowMs += 60_000;
            pair.alice.tell(new Command.PayDebts());
            pair.bob.tell(new Command.PayDebts());
        }
        for (End end : List.of(pair.alice, pair.bob)) {
            assertThat(end.state()).isInstanceOf(Closing.class);
            assertThat(end.journal.replay()).isEqualTo(end.state());
        }
    }

    private static boolean isClosing(End end) {
        return end.state() instanceof Closing;
    }

    @Provide
    Arbitrary<CommitmentFormat> formats() {
        return Arbitraries.of(CommitmentFormat.ALL);
    }
}
