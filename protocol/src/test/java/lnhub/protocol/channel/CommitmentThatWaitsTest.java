package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub closes by force for an HTLC that it can claim. Its commitment pays what bitcoind holds for enough, so nothing
 * pays for it at first; but blocks have become dearer than bitcoind knows. What has waited must pay more with each
 * block, whether or not anybody tells what the mempool has: without ZMQ nobody does on mainnet, where there are more
 * than 5,000 transactions in it at any time.
 */
class CommitmentThatWaitsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int BLOCKS_ASK_PER_KW = 16_000;

    /** @param told whether the hub hears that its own commitment is in the mempool */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void paysMoreTheNearerTheDeadline(boolean told) {
        SimLedger ledger = new SimLedger(HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(8, 200_000, true),
                ChannelPolicy.DEFAULT);
        chained.payAndPart(1, 4_000_000_000L, EXPIRY);
        chained.alice.mute = true;
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        ledger.fullBelowPerKw = 3L * chained.bob.end.node.feeratePerKw;
        chained.mine(EXPIRY - ChannelPolicy.DEFAULT.fulfillSafetyBlocks() - ledger.height());
        OnChain closing = (OnChain) chained.bob.end.state();
        if (told) {
            chained.bob.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding,
                    closing.transaction().orElseThrow()));
        }
        chained.mine(EXPIRY - ledger.height());
        assertThat(((OnChain) chained.bob.end.state()).facts().taken())
                .as("what the hub has when the HTLC expires; refused: %s", chained.book.refused()).isNotEmpty();
    }

    /** Its host dies before its bitcoind has passed the child on. The next one has seen no block pass over it. */
    @Test
    void theNextHostPublishesTheChildAgain() {
        SimLedger ledger = new SimLedger(HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(8, 200_000, true),
                ChannelPolicy.DEFAULT);
        chained.payAndPart(1, 4_000_000_000L, EXPIRY);
        chained.alice.mute = true;
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        ledger.fullBelowPerKw = FeePolicy.HIGHEST_PER_KW;
        chained.mine(EXPIRY - 2 * FeePolicy.PATIENCE - ledger.height());
        PublishedClaim child = ((OnChain) chained.bob.end.state()).claims().getFirst();
        assertThat(ledger.waitingSpends(child.outputs())).as("in the mempool of the first host").hasSize(1);

        ledger.crash();
        chained.bob.startAfterOutage();
        chained.bob.tell(new Command.PayDebts());
        assertThat(ledger.waitingSpends(child.outputs())).as("in that of the next").hasSize(1);
    }

    /** bitcoind asks each horizon by itself, and may hold tomorrow for a little dearer than today. */
    @Test
    void anHtlcIsClaimedWhateverEstimatesSayOfTomorrow() {
        SimLedger ledger = new SimLedger(HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(8, 200_000, true),
                ChannelPolicy.DEFAULT);
        chained.payAndPart(1, 4_000_000_000L, EXPIRY);
        chained.alice.mute = true;
        chained.bob.end.node.dayPerKw = chained.bob.end.node.feeratePerKw * 11 / 10;
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - ledger.height());
        assertThat(((OnChain) chained.bob.end.state()).facts().taken()).isNotEmpty();
    }

    /**
     * Closed some hours before the last 18 blocks, while fees rise faster than estimates: it pays more with each of the
     * 18, and does not leap with the first as if all the hours had been as urgent.
     */
    @ParameterizedTest
    @CsvSource({"6, 4000000", "11, 4000000", "11, 1000000"})
    void doesNotLeapWhenTheDeadlineComesNear(int early, long htlcSat) {
        SimLedger ledger = new SimLedger(HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(10, 300_000, true),
                ChannelPolicy.DEFAULT);
        chained.payAndPart(1, htlcSat * 1000, EXPIRY);
        chained.alice.mute = true;
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - FeePolicy.SECURITY_DELAY - early - ledger.height());
        chained.bob.end.node.feeratePerKw = BLOCKS_ASK_PER_KW * 5 / 8;
        ledger.fullBelowPerKw = BLOCKS_ASK_PER_KW;
        chained.bob.tell(new Command.ForceClose("test"));
        List<PublishedClaim> published = List.of();
        while (((OnChain) chained.bob.end.state()).facts().spend().isEmpty()) {
            published = List.copyOf(((OnChain) chained.bob.end.state()).claims());
            assertThat(ledger.height()).isLessThan(EXPIRY);
            chained.mine(1);
        }
        assertThat(published).isNotEmpty().allMatch(claim -> claim.feeratePerKw() < 2 * BLOCKS_ASK_PER_KW);
    }
}
