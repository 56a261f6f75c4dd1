package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fees leap, and estimates follow some blocks later. The child of the commitment of the hub, Bob, has climbed from the
 * old estimate meanwhile. Then the peer's commitment takes its place: its child must not take these steps once more.
 */
class SwappedAfterALeapOfFeesTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 40;
    private static final int BLOCKS_ASK_PER_KW = 25_000;
    private static final long PEERS_CHILD_SAT = 45_000;
    private static final long FAIR_SAT = 120_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, 300_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;
    private final ChainEnd peer = chained.alice;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theBlocksThatAChildHasWaitedAreNotPaidForTwice(boolean isSwapped) {
        chained.payAndPart(1, 4_000_000_000L, EXPIRY);
        peer.mute = true;
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - 19 - ledger.height());
        assertThat(chained.spender()).isEmpty();
        hub.end.node.feeratePerKw = 1_000;
        ledger.fullBelowPerKw = BLOCKS_ASK_PER_KW;
        hub.tell(new Command.ForceClose("the peer has asked for it"));
        chained.mine(7);
        assertThat(chained.spender()).isEmpty();
        hub.end.node.feeratePerKw = BLOCKS_ASK_PER_KW;
        if (isSwapped) {
            CommitmentSwap.by(peer, chained, ledger, PEERS_CHILD_SAT);
        }
        chained.mine(4);
        assertThat(((OnChain) hub.end.state()).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
        assertThat(chained.book.feesSat(hub.end.node)).as("the hub's fees").isLessThan(FAIR_SAT);
    }
}
