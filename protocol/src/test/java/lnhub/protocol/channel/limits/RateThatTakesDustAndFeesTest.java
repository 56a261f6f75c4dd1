package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Without anchors one rate turns small HTLCs into dust, and has the transactions of larger ones overpay. Each sum stays
 * below the limit. These are payments of the hub's own, which go over such a channel though its peer is not trusted.
 */
class RateThatTakesDustAndFeesTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;
    /** More than it costs to take all of them back at the day's rate. */
    private static final long CALM_FEES_SAT = 50_000;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY,
            new SimLedger(TestNode.HEIGHT), TestWallet.AMPLE, Records.with(Records.with(TestNode.shortDelay(),
                    "maxDustExposureMsat", MOST_DUST_SAT * 1000), "trustsWithoutAnchors", false));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothTogetherAreNoMoreThanMayBeDust(boolean crosses) {
        // Else she would fail them.
        chained.pair.alice.node.feeratePerKw = 100_000;
        chained.pair.alice.node.policy = Records.with(TestNode.shortDelay(), "maxDustExposureMsat", 5_000_000_000L);
        chained.pair.hold = true;
        for (int i = 1; i <= 14; i++) {
            chained.pair.pay(chained.pair.bob, i, i <= 7 ? 60_000_000 : 150_000_000, TestNode.HEIGHT + 60);
        }
        chained.pair.bob.sign();
        if (!crosses) {
            chained.pair.exchange();
        }
        chained.pair.alice.propose(new Update.Fee(100_000));
        chained.pair.alice.sign();
        chained.pair.exchange();
        chained.bob.tell(new Command.ForceClose("the peer is silent"));
        chained.mine(200);
        assertThat(chained.bob.end.state()).isInstanceOf(Closed.class);
        long feesSat = chained.book.feesSat(chained.pair.bob.node);
        assertThat(ChainedPair.CAPACITY_SAT / 2 - chained.gainedSat(chained.bob) + feesSat).as("what the hub has lost")
                .isLessThanOrEqualTo(MOST_DUST_SAT + CALM_FEES_SAT);
    }
}
