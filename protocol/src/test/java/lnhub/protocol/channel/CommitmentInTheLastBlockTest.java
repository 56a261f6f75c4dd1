package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Blocks ask for more than the estimate, and have passed over the commitment of the hub, Bob, for hours. A late
 * preimage has it pay for its last block. Its HTLC has one block left then, and must not offer what was passed over.
 */
class CommitmentInTheLastBlockTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 22;
    private static final int ESTIMATE_PER_KW = 3_000;
    private static final long HTLC_MSAT = 1_500_000_000L;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 1_500_000, true), ChannelPolicy.DEFAULT, 1_000_000);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @CsvSource({"2900, 3", "4500, 5", "4500, 3"})
    void itsHtlcIsInABlockBeforeThePeerCanTakeIt(int blocksAskPerKw, int blocksToExpiry) {
        chained.payAndPart(1, HTLC_MSAT, EXPIRY);
        chained.alice.mute = true;
        chained.mine(2);
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = Math.max(blocksAskPerKw, ESTIMATE_PER_KW * 3 / 2);
        hub.tell(new Command.ForceClose("the peer has asked for it"));
        chained.mine(EXPIRY - blocksToExpiry - ledger.height());
        assertThat(chained.spender()).isEmpty();
        ledger.fullBelowPerKw = blocksAskPerKw;
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(blocksToExpiry);
        assertThat(((OnChain) hub.end.state()).facts().taken().values())
                .as("what is taken, after %d sat of fees", chained.book.feesSat(hub.end.node))
                .anyMatch(ChainFacts.Taken::preimage);
    }
}
