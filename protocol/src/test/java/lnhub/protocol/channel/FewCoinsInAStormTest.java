package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The mempool takes nothing that pays little, and the wallet cannot pay that for all HTLCs whose preimages are known:
 * then none was claimed, and the peer took them all when they had expired.
 */
@Tag("proof")
class FewCoinsInAStormTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int HTLCS = 60;
    private static final long HTLC_SAT = 50_000;
    private static final int STORM_PER_KW = 5_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 100_000, true), ChannelPolicy.DEFAULT);

    private void settleAll() {
        for (int i = 0; i < HTLCS; i++) {
            chained.bob.tell(new Command.Settle(i, new Settlement.Fulfilled(Onions.preimage(i + 1)),
                    Optional.empty()));
        }
    }

    private void storm() {
        // That chain takes transactions for heavier than they are.
        chained.ledger.spike(STORM_PER_KW * 3 / 4);
        chained.ends().forEach(end -> {
            end.end.node.mempoolMinimum = STORM_PER_KW;
            end.end.node.feeratePerKw = STORM_PER_KW;
        });
    }

    private void offer() {
        chained.payAndPart(HTLCS, HTLC_SAT * 1000, EXPIRY);
    }

    private void close() {
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
    }

    private long gainedSat() {
        return chained.gainedSat(chained.bob) - ChainedPair.CAPACITY_SAT / 2;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatTheWalletCanPayForIsClaimed(boolean claimedBefore) {
        offer();
        close();
        if (claimedBefore) {
            settleAll();
            chained.ledger.crash();
        }
        storm();
        settleAll();
        chained.mine(EXPIRY - chained.ledger.height());
        chained.ledger.crash();
        chained.mine(190);
        assertThat(gainedSat()).as("what the hub has got of the HTLCs; refused: %s", chained.book.refused())
                .isGreaterThan(20 * HTLC_SAT);
    }

    /** The few coins go to HTLCs that are soon lost, not to others that are worth hardly more and outlive the storm. */
    @Test
    void whatCanWaitForTheEndOfTheStormWaits() {
        int soon = 15;
        chained.pair.hold = true;
        for (int i = 1; i <= HTLCS; i++) {
            chained.pair.pay(chained.pair.alice, i, (i <= soon ? HTLC_SAT : HTLC_SAT + 5_000) * 1000,
                    i <= soon ? EXPIRY : EXPIRY + 120);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
        storm();
        settleAll();
        chained.mine(EXPIRY + 20 - chained.ledger.height());
        chained.ledger.crash();
        chained.ends().forEach(end -> {
            end.end.node.mempoolMinimum = 253;
            end.end.node.feeratePerKw = 1_000;
        });
        chained.mine(300);
        assertThat(chained.gainedSat(chained.bob) - ChainedPair.CAPACITY_SAT / 2)
                .as("what the hub has got of the HTLCs; refused: %s", chained.book.refused())
                .isEqualTo(HTLCS * HTLC_SAT + (HTLCS - soon) * 5_000L);
    }

    /** All coins pay for a claim that no block takes any more, but the mempool keeps: a smaller one must outbid it. */
    @Test
    void aClaimThatHasBecomeTooCheapMakesRoomForASmallerOne() {
        offer();
        settleAll();
        chained.bob.end.node.feeratePerKw = 2_200;
        close();
        ledger.fullBelowPerKw = STORM_PER_KW - 100;
        chained.mine(10);
        chained.ends().forEach(end -> end.end.node.feeratePerKw = STORM_PER_KW);
        chained.mine(EXPIRY - ledger.height());
        ledger.fullBelowPerKw = 0;
        chained.mine(190);
        assertThat(gainedSat()).as("what the hub has got of the HTLCs; refused: %s", chained.book.refused())
                .isGreaterThan(15 * HTLC_SAT);
    }

    /** Each of two claims has a coin that is too small in a storm; both coins pay for one of them. */
    @Test
    void coinsThatAreTooFewForEachClaimPayForOneOfThem() {
        SimLedger full = new SimLedger(HEIGHT);
        ChainedPair poor = ChainedPair.open(CommitmentFormat.ANCHORS, full, new TestWallet(2, 4_000, true),
                ChannelPolicy.DEFAULT);
        poor.pair.hold = true;
        poor.pair.pay(poor.pair.bob, 1, HTLC_SAT * 1000, EXPIRY);
        poor.pair.pay(poor.pair.bob, 2, HTLC_SAT * 1000, EXPIRY + 1);
        poor.pair.exchange();
        poor.pair.disconnect();
        poor.bob.tell(new Command.ForceClose("test"));
        poor.mine(EXPIRY - 1 - full.height());
        full.fullBelowPerKw = STORM_PER_KW;
        poor.mine(3);
        assertThat(poor.bob.keptForFees()).hasSize(2);
        full.crash();
        full.fullBelowPerKw = 0;
        full.spike(STORM_PER_KW * 3 / 4);
        poor.ends().forEach(end -> {
            end.end.node.mempoolMinimum = STORM_PER_KW;
            end.end.node.feeratePerKw = STORM_PER_KW;
        });
        poor.mine(4);
        assertThat(((OnChain) poor.bob.end.state()).facts().taken()).as("refused: %s", poor.book.refused())
                .isNotEmpty();
    }
}
