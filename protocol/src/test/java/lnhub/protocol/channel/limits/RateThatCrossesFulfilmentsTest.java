package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What the hub, Bob, has fulfilled leaves Alice's commitment first, and stays in his own for as long as she likes. Her
 * rate takes it there: as dust, and as fees of HTLC transactions. She is not trusted, and he makes payments of his own.
 */
class RateThatCrossesFulfilmentsTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;
    /** More than it costs to claim all of them at the day's rate. */
    private static final long CALM_FEES_SAT = 50_000;
    private static final int HTLCS = 7;
    private static final long SMALL_SAT = 60_000;
    private static final int RATE_PER_KW = 100_000;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY,
            new SimLedger(TestNode.HEIGHT), TestWallet.AMPLE, Records.with(Records.with(TestNode.shortDelay(),
                    "maxDustExposureMsat", MOST_DUST_SAT * 1000), "trustsWithoutAnchors", false));
    private final Pair pair = chained.pair;

    @BeforeEach
    void alicePays() {
        // Else she would fail his.
        pair.alice.node.feeratePerKw = RATE_PER_KW;
        pair.alice.node.policy = Records.with(TestNode.shortDelay(), "maxDustExposureMsat", 5_000_000_000L);
        pair.hold = true;
        for (int i = 1; i <= HTLCS; i++) {
            pair.payUnchecked(pair.alice, i, SMALL_SAT * 1000);
        }
        pair.alice.sign();
        pair.exchange();
    }

    @Test
    void whatSheHasNotAcknowledgedCountsWithHisHtlcs() {
        bobPaysAndSigns();
        pair.exchange();
        bobFulfils();
        pair.bob.sign();
        aliceRaises();

        assertNoMoreIsLostThanMayBeDust();
    }

    @Test
    void soItDoesWithHtlcsThatTheRateCrosses() {
        bobPaysAndSigns();
        bobFulfils();
        aliceRaises();
        // She reads all that he has sent, and he reads her answer; what he signs then she never reads.
        while (!pair.bob.wire.isEmpty()) {
            pair.deliver(pair.bob);
        }
        pair.alice.sign();
        bobReads();

        assertNoMoreIsLostThanMayBeDust();
    }

    /** What he signs together with the fulfilments is in no commitment with her HTLCs. */
    @Test
    void anHonestRateMayCrossHtlcsThatTakeThePlaceOfFulfilledOnes() {
        pair.bob.node.feeratePerKw = RATE_PER_KW;
        bobFulfils();
        pair.forward(pair.bob, HTLCS + 1, SMALL_SAT * 1000, TestNode.HEIGHT + 60);
        pair.forward(pair.bob, HTLCS + 2, SMALL_SAT * 1000, TestNode.HEIGHT + 60);
        pair.alice.tell(new Command.ChangeFeerate(RATE_PER_KW));
        pair.alice.sign();
        bobReads();

        assertThat(pair.bob.state().getClass()).isEqualTo(Normal.class);
        pair.exchange();
        assertThat(pair.bob.commitments().feeratePerKw()).isEqualTo(RATE_PER_KW);
        assertThat(pair.bob.commitments().offered().size()).isEqualTo(2);
    }

    private void bobPaysAndSigns() {
        for (int i = 1; i <= HTLCS; i++) {
            pair.pay(pair.bob, HTLCS + i, 150_000_000, TestNode.HEIGHT + 60);
        }
        pair.bob.sign();
    }

    private void bobFulfils() {
        pair.hold = false;
        pair.settle(pair.bob);
        pair.hold = true;
        assertThat(pair.bob.entity.link.proposed()).as("fulfilled").hasSize(HTLCS);
    }

    private void aliceRaises() {
        pair.alice.propose(new Update.Fee(RATE_PER_KW));
        pair.alice.sign();
        bobReads();
    }

    private void bobReads() {
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
    }

    private void assertNoMoreIsLostThanMayBeDust() {
        pair.disconnect();
        chained.alice.mute = true;
        chained.bob.tell(new Command.ForceClose("the peer is silent"));
        chained.mine(230);
        assertThat(chained.bob.end.state()).isInstanceOf(Closed.class);
        long dueSat = ChainedPair.CAPACITY_SAT / 2 + HTLCS * SMALL_SAT;
        assertThat(dueSat - chained.gainedSat(chained.bob) + chained.book.feesSat(pair.bob.node))
                .as("what the hub has lost").isLessThanOrEqualTo(MOST_DUST_SAT + CALM_FEES_SAT);
    }
}
