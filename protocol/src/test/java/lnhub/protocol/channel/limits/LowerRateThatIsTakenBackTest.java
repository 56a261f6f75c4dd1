package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Alice, the hub, has opened a channel without anchors, and lowers its rate after a spike. Bob keeps her from signing
 * while she forwards to him, and sends so much dust that she takes the lower rate back: her HTLCs get the old one.
 */
@Tag("proof")
class LowerRateThatIsTakenBackTest {
    /** What a node has unless its operator says otherwise. */
    private static final long MOST_DUST_SAT = 500_000;
    /** More than it costs to claim all of them at the day's rate. */
    private static final long CALM_FEES_SAT = 130_000;
    private static final int SPIKE_PER_KW = 50_000;
    private static final int CALM_PER_KW = 3_000;
    private static final long HTLC_SAT = 37_000;
    private static final int FORWARDS = 50;
    private static final int CRUMBS = 225;
    private static final long CRUMB_SAT = 2_250;

    private ChainedPair chained;
    private Pair pair;

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 13"})
    void whatFollowsItIsJudgedAtTheOldOne(boolean trusted, int his) {
        openInASpike(trusted);
        for (int i = 1; i <= his; i++) {
            pair.pay(pair.bob, FORWARDS + i, HTLC_SAT * 1000);
        }
        pair.exchange();
        long paidSat = pair.alice.effects(Effect.Deliver.class).size() * HTLC_SAT;
        aliceLowersAndForwards();
        for (int i = 1; i <= CRUMBS; i++) {
            pair.payUnchecked(pair.bob, 2 * FORWARDS + i, CRUMB_SAT * 1000);
        }
        pair.bob.sign();
        while (!pair.bob.wire.isEmpty()) {
            pair.deliver(pair.bob);
        }
        pair.exchange();
        pair.disconnect();
        pair.hold = false;
        pair.settle(pair.alice);
        long commitmentSat = Tally.of(pair.alice.commitments(), View.LOCAL, List.of()).feesMsat(1, 0) / 1000;
        chained.bob.mute = true;
        chained.alice.tell(new Command.ForceClose("the peer is silent"));
        chained.mine(230);

        assertThat(chained.alice.end.state()).isInstanceOf(Closed.class);
        long dueSat = ChainedPair.CAPACITY_SAT / 2 + paidSat - commitmentSat;
        assertThat(dueSat - chained.gainedSat(chained.alice) + chained.book.feesSat(pair.alice.node))
                .as("what the hub has lost beside the commitment's fee")
                .isLessThanOrEqualTo(MOST_DUST_SAT + CALM_FEES_SAT);
    }

    private void openInASpike(boolean trusted) {
        ChannelPolicy policy = Records.with(Records.with(TestNode.shortDelay(), "maxDustExposureMsat",
                MOST_DUST_SAT * 1000), "trustsWithoutAnchors", trusted);
        chained = ChainedPair.open(new SimLedger(TestNode.HEIGHT), TestWallet.AMPLE, policy, strangers -> {
            strangers.alice.node.feeratePerKw = SPIKE_PER_KW;
            strangers.bob.node.feeratePerKw = SPIKE_PER_KW;
            strangers.opened(CommitmentFormat.STATIC_REMOTE_KEY, ChainedPair.CAPACITY_SAT,
                    ChainedPair.CAPACITY_SAT / 2 * 1000);
        });
        pair = chained.pair;
        // Else he would fail hers.
        pair.bob.node.policy = Records.with(TestNode.shortDelay(), "maxDustExposureMsat", 5_000_000_000L);
        pair.hold = true;
    }

    /** He has not revoked for the first one yet. */
    private void aliceLowersAndForwards() {
        pair.forward(pair.alice, 1, HTLC_SAT * 1000, TestNode.HEIGHT + 60);
        pair.alice.sign();
        pair.alice.node.feeratePerKw = CALM_PER_KW;
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.entity.link.proposed()).as("the lower rate").hasSize(1);
        for (int i = 2; i <= FORWARDS; i++) {
            pair.forward(pair.alice, i, HTLC_SAT * 1000, TestNode.HEIGHT + 60);
            pair.alice.sign();
        }
    }
}
