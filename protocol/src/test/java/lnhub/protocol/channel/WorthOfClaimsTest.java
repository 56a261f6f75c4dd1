package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * HTLCs of very different value on a commitment of the hub's, whose preimages are known: what is worth little decided
 * for all of them, and the peer, who can send as many as it likes, took the large one when that had expired.
 */
@Tag("proof")
class WorthOfClaimsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int STORM_PER_KW = 5_000;
    private static final long LARGE_SAT = 50_000;

    private ChainedPair chained;
    private int htlcs;

    private void open(long coinSat) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT), new TestWallet(1, coinSat, true),
                ChannelPolicy.DEFAULT);
        chained.pair.hold = true;
    }

    private void offer(int count, long amountSat) {
        for (int i = 0; i < count; i++) {
            chained.pair.pay(chained.pair.alice, ++htlcs, amountSat * 1000, EXPIRY);
        }
    }

    /** @param feeratePerKw when the commitment is in a block */
    private void close(int feeratePerKw) {
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(() -> feerate(feeratePerKw));
    }

    private void feerate(int feeratePerKw) {
        // That chain takes transactions for heavier than they are.
        chained.ledger.spike(feeratePerKw * 3 / 4);
        chained.ends().forEach(end -> {
            end.end.node.mempoolMinimum = feeratePerKw;
            end.end.node.feeratePerKw = feeratePerKw;
        });
    }

    /** The preimages come when the peer has gone. */
    private void settleAll() {
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int i = 0; i < htlcs; i++) {
            chained.bob.tell(new Command.Settle(i, new Settlement.Fulfilled(Onions.preimage(i + 1)),
                    Optional.empty()));
        }
    }

    /** Before it expires only the hub can take it; an HTLC transaction pays on what the HTLC has. */
    private void requireLargeOneTaken() {
        chained.mine(4);
        assertThat(((OnChain) chained.bob.end.state()).facts().taken().values())
                .as("what the hub has taken; refused: %s", chained.book.refused())
                .anyMatch(taken -> taken.created().filter(output -> output.amountSat() == LARGE_SAT).isPresent());
    }

    @Test
    void theOnlyCoinPaysForTheLargestHtlc() {
        open(8_000);
        offer(1, 20_000);
        offer(1, LARGE_SAT);
        settleAll();
        close(STORM_PER_KW);
        requireLargeOneTaken();
    }

    /** Together they are not worth what a mempool asks for, but the large one is worth it many times. */
    @Test
    void manySmallHtlcsDoNotKeepALargeOneFromBeingClaimed() {
        open(1_000_000);
        offer(20, 4_200);
        offer(1, LARGE_SAT);
        settleAll();
        close(STORM_PER_KW);
        requireLargeOneTaken();
    }

    /** The same when all have been claimed before, and the mempool throws that out. */
    @Test
    void aLargeHtlcIsClaimedAnewWithoutTheSmallOnes() {
        open(1_000_000);
        offer(20, 4_200);
        offer(1, LARGE_SAT);
        settleAll();
        close(1_000);
        chained.ledger.crash();
        feerate(STORM_PER_KW);
        requireLargeOneTaken();
    }

    /** All coins pay for it, and those do not bring it a tenth more, but what the mempool asks for now. */
    @Test
    void aClaimThatWasThrownOutForLittleIsMadeAnew() {
        open(40_000);
        offer(25, LARGE_SAT);
        settleAll();
        close(2_200);
        chained.ledger.crash();
        feerate(2_250);
        chained.ledger.spike(50_000);
        chained.mine(10);
        assertThat(((OnChain) chained.bob.end.state()).claims()).isNotEmpty()
                .allMatch(claim -> claim.feeratePerKw() >= 2_250);
    }

    /** It is heard of when another has replaced it. Taken for a rival's, it sent the batch behind a lesser one. */
    @Test
    void lateNewsOfItsOwnClaimCostsNothing() {
        long promptly = takenAfterASpike(false);
        assertThat(promptly).isGreaterThan(20);
        assertThat(takenAfterASpike(true)).isEqualTo(promptly);
    }

    private long takenAfterASpike(boolean late) {
        htlcs = 0;
        open(40_000);
        offer(25, LARGE_SAT);
        settleAll();
        close(2_200);
        PublishedClaim first = ((OnChain) chained.bob.end.state()).claims().getLast();
        chained.ledger.crash();
        feerate(2_250);
        chained.ledger.spike(50_000);
        chained.mine(1);
        if (late) {
            first.outputs().forEach(output ->
                    chained.bob.tell(new Command.OutputSpentUnconfirmed(output, first.transaction())));
        }
        chained.mine(9);
        feerate(2_250);
        chained.mine(EXPIRY - chained.ledger.height());
        return ((OnChain) chained.bob.end.state()).facts().taken().values().stream()
                .filter(taken -> taken.created().filter(output -> output.amountSat() == LARGE_SAT).isPresent()).count();
    }

    /** On the peer's commitment they pay for themselves, and were taken together when fees were low. */
    @Test
    void aLargeHtlcIsTakenFromThePeersCommitmentWithoutTheSmallOnes() {
        open(1_000_000);
        offer(100, 3_000);
        offer(1, LARGE_SAT);
        settleAll();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(() -> feerate(2_000));
        chained.ledger.crash();
        storm();
        chained.mine(EXPIRY - chained.ledger.height());
        requireLargeOneTakenFromThePeer();
    }

    /** No block has room for all of them together, but the mempool has: only what costs more replaces that there. */
    @Test
    void aLargeHtlcDoesNotWaitInTheMempoolWithTheSmallOnes() {
        open(1_000_000);
        offer(100, 3_000);
        offer(1, LARGE_SAT);
        settleAll();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(() -> estimate(2_000));
        ((SimLedger) chained.ledger).fullBelowPerKw = STORM_PER_KW;
        chained.mine(1);
        estimate(STORM_PER_KW + 100);
        chained.mine(EXPIRY - chained.ledger.height());
        requireLargeOneTakenFromThePeer();
    }

    /** On our own commitment one coin pays for them together. */
    @Test
    void aLargeHtlcThatNeedsACoinDoesNotWaitInTheMempoolWithTheSmallOnes() {
        open(1_000_000);
        offer(100, 3_000);
        offer(1, LARGE_SAT);
        settleAll();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(() -> estimate(2_000));
        ((SimLedger) chained.ledger).fullBelowPerKw = STORM_PER_KW;
        chained.mine(1);
        estimate(STORM_PER_KW + 100);
        chained.mine(EXPIRY - 4 - chained.ledger.height());
        requireLargeOneTaken();
    }

    /** The small ones were worth claiming when fees were low. */
    @Test
    void aLargeHtlcDoesNotPayForSmallOnesMoreThanTheyAreWorth() {
        open(10_000_000);
        offer(100, 1_000);
        offer(1, 4_000_000);
        settleAll();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(() -> estimate(1_000));
        ((SimLedger) chained.ledger).fullBelowPerKw = 8_000;
        chained.mine(1);
        estimate(10_000);
        chained.mine(10);
        assertThat(((OnChain) chained.bob.end.state()).facts().taken()).isNotEmpty();
        assertThat(chained.book.feesSat(chained.bob.end.node)).as("of claims, 100 of which bring 1,000 sat each")
                .isLessThan(100_000);
    }

    /** With each rise it left some small ones behind, and paid more than for all of them before. */
    @Test
    void aLargeHtlcThatLeavesSmallOnesBehindNeverCostsMoreThanItsBudget() {
        open(1_000_000);
        offer(100, 3_000);
        offer(1, LARGE_SAT);
        settleAll();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(() -> estimate(1_000));
        ((SimLedger) chained.ledger).fullBelowPerKw = 1_000_000;
        chained.mine(EXPIRY - 1 - chained.ledger.height());
        assertThat(((OnChain) chained.bob.end.state()).claims()).isNotEmpty().allSatisfy(claim ->
                assertThat(claim.feeSat()).as("to take %s", claim.outputs()).isLessThanOrEqualTo(
                        claim.outputs().stream().mapToLong(chained.book::paidSat).sum() / 2));
    }

    private void estimate(int feeratePerKw) {
        chained.ends().forEach(end -> end.end.node.feeratePerKw = feeratePerKw);
    }

    /** The peer keeps the preimages back until the HTLC that has brought them to the hub is gone. */
    @Test
    void aLargeHtlcIsTakenBackWithoutTheSmallOnes() {
        open(1_000_000);
        for (int i = 1; i <= 101; i++) {
            chained.pair.pay(chained.pair.bob, i, (i == 1 ? LARGE_SAT : 3_000) * 1000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(this::storm);
        chained.mine(EXPIRY + 10 - chained.ledger.height());
        requireLargeOneTakenFromThePeer();
    }

    /** That chain takes what consists of witnesses for twice as heavy as it is. */
    private void storm() {
        feerate(STORM_PER_KW);
        chained.ledger.spike(STORM_PER_KW / 2);
    }

    private void requireLargeOneTakenFromThePeer() {
        assertThat(((OnChain) chained.bob.end.state()).facts().taken().keySet())
                .as("what the hub has taken; refused: %s", chained.book.refused())
                .anyMatch(output -> chained.book.paidSat(output) == LARGE_SAT);
    }
}
