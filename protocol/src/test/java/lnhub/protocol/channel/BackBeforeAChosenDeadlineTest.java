package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An HTLC of the hub, Alice, has expired during an outage. The 18 blocks for taking it back are of her own choice:
 * upstream has some 60 more, and nothing changes with the last. One block asks for a little more than the estimate.
 */
class BackBeforeAChosenDeadlineTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int ESTIMATE_PER_KW = 2_500;
    private static final long HTLC_SAT = 4_000_000;

    /** @param late blocks after the expiry at which she is back */
    @ParameterizedTest
    @CsvSource({"10, true", "16, true", "17, true", "18, true", "30, true", "10, false", "16, false", "17, false",
        "18, false", "30, false"})
    void oneBlockThatPassesOverAClaimDoesNotCostItsBudget(int late, boolean onHerCommitment) {
        SimLedger ledger = new SimLedger(TestNode.HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(5, 500_000, true),
                ChannelPolicy.DEFAULT);
        ChainEnd hub = chained.alice;
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        (onHerCommitment ? hub : chained.bob).tell(new Command.ForceClose("test"));
        chained.mine(5);
        chained.bob.mute = true;
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(EXPIRY + late - ledger.height());
        long beforeSat = chained.book.feesSat(hub.end.node);

        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 5 / 4;
        hub.startAfterOutage();
        assertThat(chained.mine(1)).isEmpty();
        ledger.fullBelowPerKw = 0;
        assertThat(chained.mine(1)).isNotEmpty();

        assertThat(chained.book.feesSat(hub.end.node) - beforeSat).as("fees at 10 sat/vB").isLessThan(HTLC_SAT / 100);
    }
}
