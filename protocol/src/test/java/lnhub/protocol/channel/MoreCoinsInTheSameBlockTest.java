package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * The commitment of the hub, Bob, confirms with one block left for its HTLC, whose claim gets a small coin. What
 * follows from that block for others comes a moment later: the new estimates, and the coins that channels give back.
 */
class MoreCoinsInTheSameBlockTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final int BEFORE_PER_KW = 10_000;
    private static final int SPIKE_PER_KW = 20_000;
    private static final long SMALL_SAT = 15_000;
    private static final long LARGE_SAT = 1_000_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(0, 0, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @Test
    void aClaimThatPaysTooLittleTakesACoinThatComesFree() {
        confirmLate(SPIKE_PER_KW, 0);

        hub.earn(1, LARGE_SAT);

        assertSavedByTheNextBlock();
    }

    @Test
    void aClaimFollowsEstimatesThatComeAfterItsBlock() {
        confirmLate(BEFORE_PER_KW, 1);

        hub.end.node.feeratePerKw = SPIKE_PER_KW;

        assertSavedByTheNextBlock();
    }

    private void confirmLate(int estimatePerKw, int largeCoins) {
        chained.payAndPart(1, 1_000_000_000, EXPIRY);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.alice.mute = true;
        ledger.fullBelowPerKw = SPIKE_PER_KW * 9 / 10;
        chained.mine(EXPIRY - 2 - ledger.height());
        ledger.fullBelowPerKw = 0;
        chained.mine(() -> {
            hub.earn(1, SMALL_SAT);
            hub.earn(largeCoins, LARGE_SAT);
            hub.end.node.feeratePerKw = estimatePerKw;
        });
        ledger.fullBelowPerKw = SPIKE_PER_KW * 9 / 10;
    }

    private void assertSavedByTheNextBlock() {
        hub.tell(new Command.PayDebts());
        chained.mine(1);

        assertThat(((OnChain) hub.end.state()).facts().taken().values())
                .as("what the hub has of 1,000,000 sat when the peer may take them")
                .anyMatch(ChainFacts.Taken::preimage);
    }
}
