package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** Which fee rate we, as funder, give the commitments of a channel. */
class CommitmentFeerateTest {
    private final Pair pair = Pair.open();

    private List<Integer> due() {
        return CommitmentFeerate.due(pair.alice.state(), pair.alice.node.context(pair.alice.ref)).stream()
                .map(Command.ChangeFeerate::feeratePerKw).toList();
    }

    /** LDK closes a channel whose rate was below the lowest mempool minimum of a day, and lnd holds 10 sat/vB. */
    @Test
    void theRateFollowsTheMempool() {
        TestNode node = pair.alice.node;
        assertThat(due()).isEmpty();
        node.feeratePerKw = 1_090;
        assertThat(due()).as("less than a tenth").isEmpty();
        node.feeratePerKw = 50_000;
        assertThat(due()).containsExactly(2_500);
        node.mempoolMinimum = 4_000;
        assertThat(due()).as("peers' mempools may ask for a little more").containsExactly(5_000);
        pair.alice.tell(new Command.ChangeFeerate(5_000));
        assertThat(pair.alice.tell(new Command.ChangeFeerate(6_000)).effects()).as("one at a time").isEmpty();
        pair.exchange();
        node.mempoolMinimum = 2_500_000;
        assertThat(due()).as("what would burn the balance").containsExactly(25_000);
        node.mempoolMinimum = 253;
        node.feeratePerKw = 253;
        assertThat(due()).containsExactly(316);
        assertThat(CommitmentFeerate.due(pair.bob.state(), pair.bob.node.context(pair.bob.ref))).isEmpty();
    }

    /** They do so each time, and a channel that sleeps hears of no block. */
    @Test
    void estimatesThatComeAfterTheirBlockAreFollowedAllTheSame() {
        pair.alice.node.mempoolMinimum = 4_000;
        pair.alice.tell(new Command.PayDebts());
        pair.exchange();
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(5_000);
    }

    /** A bitcoind that restarts has forgotten what its mempool asked for; LDK's has not, and closes for less. */
    @Test
    void theRateFallsNoFurtherThanToWhatConfirmsInAWeek() {
        TestNode node = pair.alice.node;
        node.mempoolMinimum = 4_000;
        due().forEach(feerate -> pair.alice.tell(new Command.ChangeFeerate(feerate)));
        pair.exchange();
        node.mempoolMinimum = 253;
        node.weeklyPerKw = 4_000;
        assertThat(due()).isEmpty();
        node.weeklyPerKw = 2_400;
        assertThat(due()).containsExactly(3_000);
    }

    /**
     * An LDK without a bitcoind of its own, as on phones, does not know what mempools ask for. It closes a channel that
     * has paid less for a day than what is estimated to confirm within a week.
     */
    @Test
    void theRateIsNeverBelowWhatConfirmsInAWeekForLong() {
        pair.alice.node.feeratePerKw = 253;
        for (int estimate = 253; estimate < 4_000; estimate += 1 + estimate / 100) {
            pair.alice.node.weeklyPerKw = estimate;
            pair.alice.node.mempoolMinimum = Math.max(253, estimate / 2);
            pair.alice.node.feeratePerKw = estimate;
            due().forEach(feerate -> pair.alice.tell(new Command.ChangeFeerate(feerate)));
            pair.exchange();
            assertThat(pair.bob.commitments().feeratePerKw()).as("its estimates differ a little from ours")
                    .isGreaterThan(estimate + estimate / 10);
        }
    }

    /** What commitments pay is lost to us with the channel, and raises what each HTLC costs its payer. */
    @Test
    void anEstimateThatNoMempoolAsksForRaisesNoRate() {
        pair.alice.node.feeratePerKw = 125_000;
        pair.alice.node.weeklyPerKw = 125_000;
        assertThat(due()).containsExactly(2_500);
    }

    /** LDK closes after a day below the minimum, however little is missing. */
    @Test
    void theRateIsNeverBelowTheMempoolsMinimumForLong() {
        pair.alice.node.feeratePerKw = 253;
        for (int minimum = 254; minimum < 3_000; minimum++) {
            pair.alice.node.mempoolMinimum = minimum;
            due().forEach(feerate -> pair.alice.tell(new Command.ChangeFeerate(feerate)));
            pair.exchange();
            assertThat(pair.bob.commitments().feeratePerKw()).isGreaterThan(minimum);
        }
    }

    @Test
    void aFunderThatCannotPayAllPaysWhatItCan() {
        Pair poor = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, Pair.CAPACITY_SAT,
                Pair.CAPACITY_SAT * 1000 - 20_000_000);
        poor.alice.node.feeratePerKw = 80_000;
        int due = CommitmentFeerate.due(poor.alice.state(), poor.alice.node.context(poor.alice.ref)).orElseThrow()
                .feeratePerKw();
        assertThat(due).isBetween(10_000, 20_000);
        assertThat(poor.alice.tell(new Command.ChangeFeerate(due + 1)).effects()).isEmpty();
        assertThat(poor.alice.tell(new Command.ChangeFeerate(due)).effects()).isNotEmpty();
    }

    @Test
    void channelsWithAnchorsOpenAtTenSatoshiPerByteAtMost() {
        Pair dear = new Pair();
        dear.alice.node.feeratePerKw = 100_000;
        // While the slow estimate is low: OperatorOrdersTest has the other case.
        dear.alice.node.laterPerKw = 2_500;
        dear.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        assertThat(dear.bob.commitments().feeratePerKw()).isEqualTo(2_500);
    }

    /** Core Lightning refuses such a rate at every connection; LDK, Eclair and we close the channel for it. */
    @Test
    void weRaiseTheRateOnlyAsFarAsThePeerTakesTheDust() {
        Pair old = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, 10_000_000, 5_000_000_000L);
        old.hold = true;
        for (int payment = 1; payment <= 10; payment++) {
            old.pay(payment % 2 == 0 ? old.alice : old.bob, payment, 10_000_000);
        }
        old.exchange();
        old.alice.node.feeratePerKw = 100_000;
        int due = CommitmentFeerate.due(old.alice.state(), old.alice.node.context(old.alice.ref)).orElseThrow()
                .feeratePerKw();
        assertThat(old.alice.tell(new Command.ChangeFeerate(100_000)).effects()).isEmpty();
        old.alice.tell(new Command.ChangeFeerate(due));
        old.exchange();
        assertThat(old.bob.state()).isInstanceOf(Normal.class);
        assertThat(old.bob.commitments().feeratePerKw()).isEqualTo(due).isGreaterThan(10_000);
        old.alice.node.feeratePerKw = 253;
        old.alice.tell(CommitmentFeerate.due(old.alice.state(), old.alice.node.context(old.alice.ref)).orElseThrow());
        old.exchange();
        assertThat(old.bob.commitments().feeratePerKw()).isEqualTo(316);
    }

    /** The HTLCs are on their way when the rate is raised: it is taken back before it is signed. */
    @Test
    void aRateThatWouldTurnCrossingHtlcsIntoDustIsTakenBack() {
        Pair old = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, 10_000_000, 5_000_000_000L);
        old.hold = true;
        for (int payment = 1; payment <= 10; payment++) {
            old.pay(old.bob, payment, 10_000_000);
        }
        old.bob.sign();
        old.alice.tell(new Command.ChangeFeerate(50_000));
        old.exchange();
        assertThat(old.bob.state()).isInstanceOf(Normal.class);
        assertThat(old.bob.commitments().feeratePerKw()).as("not below what is signed: LDK would close")
                .isEqualTo(1_001);
    }

    /** It may never be there when a block comes, and LDK closes a channel whose rate was too low for a day. */
    @Test
    void aPhoneThatIsThereForMomentsIsToldOfTheRateAtOnce() {
        pair.disconnect();
        pair.alice.node.feeratePerKw = 2_000;
        pair.connect();
        pair.exchange();
        assertThat(pair.alice.commitments().feeratePerKw()).isEqualTo(2_000);
        Expect.healthy(pair);
    }
}
