package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Without anchors Alice, who is not trusted, raises the rate of an empty channel. Her HTLCs cross forwards of the hub,
 * Bob: when he takes hers on, his own are in her commitment, and not yet in his.
 */
class HtlcsThatCrossAtAHighRateTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;
    /** More than it costs to claim all of them at the day's rate. */
    private static final long CALM_FEES_SAT = 50_000;
    private static final int RATE_PER_KW = 100_000;
    private static final int HERS = 8;
    private static final int HIS = 6;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY,
            new SimLedger(TestNode.HEIGHT), TestWallet.AMPLE, Records.with(Records.with(TestNode.shortDelay(),
                    "maxDustExposureMsat", MOST_DUST_SAT * 1000), "trustsWithoutAnchors", false));
    private final Pair pair = chained.pair;

    @BeforeEach
    void aliceRaises() {
        // Else she would fail his.
        pair.alice.node.feeratePerKw = RATE_PER_KW;
        pair.alice.node.policy = Records.with(TestNode.shortDelay(), "maxDustExposureMsat", 5_000_000_000L);
        pair.alice.propose(new Update.Fee(RATE_PER_KW));
        pair.exchange();
        pair.hold = true;
    }

    /** The smaller ones are dust, the larger ones have transactions that leave next to nothing. */
    @ParameterizedTest
    @ValueSource(longs = {60_000, 72_000})
    void bothDirectionsShareTheLimit(long forwardedSat) {
        for (int i = 1; i <= HIS; i++) {
            pair.forward(pair.bob, HERS + i, forwardedSat * 1000, TestNode.HEIGHT + 60);
        }
        for (int i = 1; i <= HERS; i++) {
            pair.payUnchecked(pair.alice, i, 60_000_000);
        }
        pair.alice.sign();
        pair.exchange();
        long paidSat = pair.bob.effects(Effect.Deliver.class).stream().mapToLong(Effect.Deliver::amountMsat).sum()
                / 1000;
        pair.disconnect();
        pair.hold = false;
        pair.settle(pair.bob);
        chained.alice.mute = true;
        chained.bob.tell(new Command.ForceClose("the peer is silent"));
        chained.mine(230);

        assertThat(chained.bob.end.state()).isInstanceOf(Closed.class);
        long dueSat = ChainedPair.CAPACITY_SAT / 2 + paidSat;
        assertThat(dueSat - chained.gainedSat(chained.bob) + chained.book.feesSat(pair.bob.node))
                .as("what the hub has lost").isLessThanOrEqualTo(MOST_DUST_SAT + CALM_FEES_SAT);
    }
}
