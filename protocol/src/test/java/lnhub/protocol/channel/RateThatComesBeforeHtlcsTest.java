package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * Without anchors the funder, Alice, raises the rate while there is no HTLC that it could harm. What the hub, Bob,
 * takes on afterwards it has paid for elsewhere.
 */
class RateThatComesBeforeHtlcsTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;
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
}
