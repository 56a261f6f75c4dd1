package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Without anchors the funder, Alice, raises the rate while there is no HTLC that it could harm. What the hub, Bob,
 * takes on afterwards it has paid for elsewhere.
 */
@Tag("proof")
class RateThatComesBeforeHtlcsTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;
    /** More than it costs to take all of them at the day's rate. */
    private static final long CALM_FEES_SAT = 50_000;
    private static final int HTLCS = 40;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY,
            new SimLedger(TestNode.HEIGHT), TestWallet.AMPLE,
            Records.with(TestNode.shortDelay(), "maxDustExposureMsat", MOST_DUST_SAT * 1000));
    private final Pair pair = chained.pair;

    private void raiseTo(int feeratePerKw) {
        pair.alice.propose(new Update.Fee(feeratePerKw));
        pair.exchange();
        pair.hold = true;
    }

    private void deliverAll(End from) {
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }

    /** Bob learns the preimages when Alice is gone. @return what they have cost him */
    private long settleWithoutAlice() {
        List<Effect.Deliver> taken = pair.bob.effects(Effect.Deliver.class);
        pair.disconnect();
        pair.hold = false;
        pair.settle(pair.bob);
        return taken.stream().mapToLong(Effect.Deliver::amountMsat).sum() / 1000;
    }

    private long lostSat(long paidSat) {
        chained.mine(260);
        return ChainedPair.CAPACITY_SAT / 2 + paidSat - chained.gainedSat(chained.bob);
    }

    /** She lowers it in Bob's commitment just before her HTLCs are committed, and keeps her own at the high rate. */
    @Test
    void dustCountsInTheCommitmentThatThePeerHasNotRevoked() {
        // At a rate that is far above his estimate he would not sign for so much dust at all.
        pair.bob.node.feeratePerKw = 50_000;
        raiseTo(100_000);
        for (int payment = 1; payment <= HTLCS; payment++) {
            pair.payUnchecked(pair.alice, payment, 60_000_000);
        }
        pair.alice.sign();
        deliverAll(pair.alice);
        pair.deliver(pair.bob);
        pair.bob.sign();
        pair.alice.propose(new Update.Fee(1_000));
        pair.alice.sign();
        pair.deliver(pair.bob);
        deliverAll(pair.alice);
        long paidSat = settleWithoutAlice();
        chained.alice.tell(new Command.ForceClose("with the commitment at the high rate"));
        assertThat(lostSat(paidSat)).isLessThanOrEqualTo(MOST_DUST_SAT);
    }

    /** Each has an output, and a transaction signed in advance that leaves next to nothing of it. */
    @Test
    void claimsOfHerHtlcsDoNotEatThem() {
        raiseTo(100_000);
        for (int payment = 1; payment <= HTLCS; payment++) {
            pair.payUnchecked(pair.alice, payment, 72_000_000);
            pair.exchange();
        }
        long paidSat = settleWithoutAlice();
        assertThat(lostWithFeesSat(paidSat)).isLessThanOrEqualTo(MOST_DUST_SAT + CALM_FEES_SAT);
    }

    /** She lets them expire, and whoever has sent them gets all back. */
    @Test
    void claimsOfOurHtlcsDoNotEatThem() {
        raiseTo(50_000);
        for (int payment = 1; payment <= HTLCS; payment++) {
            pair.pay(pair.bob, payment, 72_000_000);
        }
        pair.exchange();
        pair.disconnect();
        assertThat(lostWithFeesSat(0)).isLessThanOrEqualTo(MOST_DUST_SAT + CALM_FEES_SAT);
    }

    /** She holds back a revocation until they have gathered, and her rate crosses them all. */
    @Test
    void claimsOfOurHtlcsDoNotEatThoseThatTheRateHasCrossed() {
        // Else she would fail them.
        pair.alice.node.feeratePerKw = 100_000;
        pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            pair.pay(pair.bob, payment, 72_000_000);
        }
        pair.bob.sign();
        pair.alice.propose(new Update.Fee(100_000));
        pair.alice.sign();
        pair.exchange();
        pair.disconnect();
        assertThat(lostWithFeesSat(0)).isLessThanOrEqualTo(MOST_DUST_SAT + CALM_FEES_SAT);
    }

    private long lostWithFeesSat(long paidSat) {
        chained.alice.mute = true;
        chained.bob.tell(new Command.ForceClose("the peer is away"));
        return lostSat(paidSat) + chained.book.feesSat(pair.bob.node);
    }

    @Test
    void aRateThatTheDayAsksForCostsNoPayment() {
        pair.alice.node.feeratePerKw = 25_000;
        pair.bob.node.feeratePerKw = 20_000;
        raiseTo(25_000);
        for (int payment = 1; payment <= HTLCS; payment++) {
            pair.pay(pair.alice, payment, 72_000_000);
            pair.pay(pair.bob, HTLCS + payment, 72_000_000);
        }
        pair.exchange();
        assertThat(pair.bob.effects(Effect.Deliver.class)).hasSize(HTLCS);
        assertThat(pair.alice.effects(Effect.Deliver.class)).hasSize(HTLCS);
    }
}
