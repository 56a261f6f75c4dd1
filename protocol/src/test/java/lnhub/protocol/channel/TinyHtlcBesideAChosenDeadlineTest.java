package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A large HTLC of the hub, Bob, has expired during an outage, and upstream has dozens of blocks more. A tiny one of the
 * peer's is due when he is back, and one block asks for a little more than the estimate.
 */
class TinyHtlcBesideAChosenDeadlineTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int ESTIMATE_PER_KW = 2_500;
    private static final long HTLC_SAT = 4_000_000;

    /**
     * @param late blocks after the expiry of the large one at which he is back
     * @param left blocks that the tiny one has then
     */
    @ParameterizedTest
    @CsvSource({"11, 200", "11, 4", "30, 200", "30, 4"})
    void itDoesNotMakeTheCommitmentLeapToHalfOfTheLargeOne(int late, int left) {
        SimLedger ledger = new SimLedger(TestNode.HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(5, 500_000, true),
                ChannelPolicy.DEFAULT);
        ChainEnd hub = chained.bob;
        chained.pair.hold = true;
        chained.pair.pay(hub.end, 2, HTLC_SAT * 1000, EXPIRY);
        chained.payAndPart(1, 1_000_000, EXPIRY + late + left);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.alice.mute = true;
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(EXPIRY + late - ledger.height());
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        hub.startAfterOutage();
        for (int i = 0; i < 10 && !(hub.end.state() instanceof OnChain); i++) {
            chained.mine(1);
        }
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 5 / 4;
        assertThat(chained.mine(1)).isEmpty();
        ledger.fullBelowPerKw = 0;
        chained.mine(1);

        assertThat(chained.spender()).isPresent();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees at 10 sat/vB").isLessThan(HTLC_SAT / 100);
    }
}
