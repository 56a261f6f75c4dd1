package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, does not close for dust whose preimage it knows. So the peer chooses how many blocks before the expiry
 * of that the channel fails, and chooses a moment in which the next block asks for a little more than the estimate.
 * Beside the dust he holds a large HTLC that has days left.
 */
class DustThatIsDueTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int ESTIMATE_PER_KW = 2_500;

    /** @param left blocks until the dust expires when the peer sends an error */
    @ParameterizedTest
    @ValueSource(ints = {20, 4, 3, 0})
    void aCommitmentIsNotHastenedForIt(int left) {
        SimLedger ledger = new SimLedger(TestNode.HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(5, 500_000, true),
                ChannelPolicy.DEFAULT);
        ChainEnd hub = chained.bob;
        chained.pair.hold = true;
        chained.pair.pay(hub.end, 2, 4_000_000_000L, EXPIRY + 500);
        chained.payAndPart(1, 1_000, EXPIRY);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.alice.mute = true;
        chained.mine(EXPIRY - left - ledger.height());
        assertThat(hub.end.state()).isInstanceOf(Normal.class);

        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 5 / 4;
        hub.tell(new Command.PeerError("bye"));
        chained.mine(1);
        assertThat(chained.spender()).as("what the dearer block has taken").isEmpty();
        ledger.fullBelowPerKw = 0;
        chained.mine(1);

        assertThat(chained.spender()).isPresent();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees at 10 sat/vB, where 1 sat was due").isLessThan(5_000);
    }
}
