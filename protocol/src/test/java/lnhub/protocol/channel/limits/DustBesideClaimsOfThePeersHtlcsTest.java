package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * Without anchors an HTLC of Alice's costs the hub, Bob, a transaction of 703 weight units on his commitment, though on
 * hers it has one of 663. She has raised the rate, and sent HTLCs that he fulfils. His payments, which are dust at that
 * rate, get only what the heavier transactions leave of the limit.
 */
class DustBesideClaimsOfThePeersHtlcsTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;
    /** More than it costs to claim all of them at the day's rate. */
    private static final long CALM_FEES_SAT = 15_000;
    private static final int HTLCS = 6;
    private static final long HTLC_SAT = 80_000;
    private static final int PAYMENTS = 30;
    private static final long PAYMENT_SAT = 5_000;
    private static final int RATE_PER_KW = 100_000;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY,
            new SimLedger(TestNode.HEIGHT), TestWallet.AMPLE, Records.with(Records.with(TestNode.shortDelay(),
                    "maxDustExposureMsat", MOST_DUST_SAT * 1000), "trustsWithoutAnchors", false));
    private final Pair pair = chained.pair;

    @Test
    void bothTogetherAreNoMoreThanMayBeDust() {
        pair.bob.node.feeratePerKw = 253;
        aliceRaisesAndPays();
        for (int i = 1; i <= PAYMENTS; i++) {
            pair.pay(pair.bob, HTLCS + i, PAYMENT_SAT * 1000, TestNode.HEIGHT + 60);
        }
        pair.exchange();
        assertThat(pair.bob.commitments().offered().size()).as("his payments").isPositive();
        pair.hold = false;
        pair.settle(pair.bob);
        assertThat(pair.bob.entity.link.proposed()).as("fulfilled").hasSize(HTLCS);
        pair.disconnect();
        chained.alice.mute = true;
        chained.bob.tell(new Command.ForceClose("the peer is silent"));
        chained.mine(230);

        assertThat(chained.bob.end.state()).isInstanceOf(Closed.class);
        long dueSat = ChainedPair.CAPACITY_SAT / 2 + HTLCS * HTLC_SAT;
        assertThat(dueSat - chained.gainedSat(chained.bob) + chained.book.feesSat(pair.bob.node))
                .as("what the hub has lost").isLessThanOrEqualTo(MOST_DUST_SAT + CALM_FEES_SAT);
    }

    private void aliceRaisesAndPays() {
        // Else she would fail his.
        pair.alice.node.feeratePerKw = RATE_PER_KW;
        pair.alice.node.policy = Records.with(TestNode.shortDelay(), "maxDustExposureMsat", 5_000_000_000L);
        pair.hold = true;
        pair.alice.propose(new Update.Fee(RATE_PER_KW));
        pair.alice.sign();
        pair.exchange();
        for (int i = 1; i <= HTLCS; i++) {
            pair.payUnchecked(pair.alice, i, HTLC_SAT * 1000);
        }
        pair.alice.sign();
        pair.exchange();
    }
}
