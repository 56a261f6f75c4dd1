package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The commitment of the hub, Bob, has waited for hours with nothing due, and has offered less than the next block
 * costs. Then the preimage of a large HTLC comes, in its last blocks, and the peer's commitment takes the place of the
 * hub's. Estimates are right all the time: no block has passed over what the hub offers for something that is due.
 */
class CommitmentOfALatePreimageTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 40;
    private static final int CALM_PER_KW = 1_500;
    private static final int NEXT_BLOCK_PER_KW = 3_000;
    private static final long HTLC_SAT = 4_000_000;
    private static final long PEERS_CHILD_SAT = 12_000;
    private static final long FAIR_SAT = 30_000;
    /** Where one block passes over what is due. */
    private static final long ONE_STEP_SAT = 150_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, 300_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;
    private final ChainEnd peer = chained.alice;

    @ParameterizedTest
    @CsvSource({"false, 5", "true, 5", "true, 3"})
    void blocksInWhichNothingWasDueCostNothing(boolean isSwapped, int blocksLeft) {
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        waitAndSettle(isSwapped, blocksLeft);
    }

    /** The late preimage then does not bring most of what is due, though nothing was due until this block. */
    @ParameterizedTest
    @CsvSource({"false, 5", "false, 3", "true, 5", "true, 3"})
    void norBesideAnHtlcThatHasJustBecomeDue(boolean isSwapped, int blocksLeft) {
        chained.pair.hold = true;
        chained.pair.pay(peer.end, 1, HTLC_SAT / 2 * 1000, EXPIRY);
        chained.pair.pay(peer.end, 2, HTLC_SAT / 2 * 1000, EXPIRY - blocksLeft + FeePolicy.SECURITY_DELAY);
        chained.pair.exchange();
        chained.pair.disconnect();
        hub.tell(new Command.Settle(1, new Settlement.Fulfilled(Onions.preimage(2)), Optional.empty()));
        waitAndSettle(isSwapped, blocksLeft);
    }

    /** Nobody swaps. The child offers a little less than the next block costs, and has had no reason to offer more. */
    @ParameterizedTest
    @CsvSource({"0, 5", "5, 5", "5, 3"})
    void norDoesTheChildThatHasWaitedMakeUpForThem(int blocksWaited, int blocksLeft) {
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        peer.mute = true;
        chained.mine(EXPIRY - blocksLeft - blocksWaited - ledger.height());
        hub.end.node.feeratePerKw = NEXT_BLOCK_PER_KW * 92 / 100;
        hub.end.node.soonPerKw = NEXT_BLOCK_PER_KW;
        ledger.fullBelowPerKw = NEXT_BLOCK_PER_KW * 98 / 100;
        hub.tell(new Command.ForceClose("the peer has asked for it"));
        chained.mine(blocksWaited);
        settle(false, blocksLeft, ONE_STEP_SAT);
    }

    private void waitAndSettle(boolean isSwapped, int blocksLeft) {
        peer.mute = true;
        chained.mine(EXPIRY - blocksLeft - 2 * FeePolicy.PATIENCE - ledger.height());
        hub.end.node.feeratePerKw = CALM_PER_KW;
        hub.end.node.soonPerKw = NEXT_BLOCK_PER_KW;
        ledger.fullBelowPerKw = NEXT_BLOCK_PER_KW * 9 / 10;
        hub.tell(new Command.ForceClose("the peer has asked for it"));
        chained.mine(2 * FeePolicy.PATIENCE);
        settle(isSwapped, blocksLeft, FAIR_SAT);
    }

    private void settle(boolean isSwapped, int blocksLeft, long mostSat) {
        assertThat(chained.spender()).isEmpty();
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        if (isSwapped) {
            CommitmentSwap.by(peer, chained, ledger, PEERS_CHILD_SAT);
        }
        chained.mine(blocksLeft);
        assertThat(((OnChain) hub.end.state()).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
        assertThat(chained.book.feesSat(hub.end.node)).as("the hub's fees").isLessThan(mostSat);
    }
}
