package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.Trimming;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Without anchors Alice, the funder, raises the rate in a spike to what the hub, Bob, estimates too. She holds his
 * payments, and keeps that rate when fees have fallen. She is not trusted. A stated limit: his HTLC transactions
 * are signed at that rate, and pay it.
 */
class RateKeptAfterASpikeTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;
    /** More than it costs to take all of them back at the day's rate. */
    private static final long CALM_FEES_SAT = 50_000;
    private static final int SPIKE_PER_KW = 100_000;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY,
            new SimLedger(TestNode.HEIGHT), TestWallet.AMPLE, Records.with(Records.with(TestNode.shortDelay(),
                    "maxDustExposureMsat", MOST_DUST_SAT * 1000), "trustsWithoutAnchors", false));
    private final Pair pair = chained.pair;

    @ParameterizedTest
    @CsvSource({"false, 7, 7", "true, 0, 30"})
    void noMoreIsLostThanTheDustLimitAndTheSignedFees(boolean raisesFirst, int small, int large) {
        // Else she would fail them.
        pair.alice.node.feeratePerKw = SPIKE_PER_KW;
        pair.alice.node.policy = Records.with(TestNode.shortDelay(), "maxDustExposureMsat", 5_000_000_000L);
        pair.hold = true;
        if (raisesFirst) {
            spike();
        }
        for (int i = 1; i <= small + large; i++) {
            pair.pay(pair.bob, i, i <= small ? 60_000_000 : 150_000_000, TestNode.HEIGHT + 60);
            pair.exchange();
        }
        if (!raisesFirst) {
            spike();
        }
        pair.bob.node.feeratePerKw = 253;
        pair.disconnect();
        chained.alice.mute = true;
        chained.bob.tell(new Command.PayDebts());
        chained.mineUntilClosed(chained.bob, 400);

        long signedSat = large * Trimming.htlcTxFeeSat(CommitmentFormat.STATIC_REMOTE_KEY, true, SPIKE_PER_KW);
        assertThat(ChainedPair.CAPACITY_SAT / 2 - chained.gainedSat(chained.bob) + chained.book.feesSat(pair.bob.node))
                .as("what the hub has lost").isLessThanOrEqualTo(MOST_DUST_SAT + signedSat + CALM_FEES_SAT);
    }

    private void spike() {
        pair.bob.node.feeratePerKw = SPIKE_PER_KW;
        pair.alice.propose(new Update.Fee(SPIKE_PER_KW));
        pair.alice.sign();
        pair.exchange();
    }
}
