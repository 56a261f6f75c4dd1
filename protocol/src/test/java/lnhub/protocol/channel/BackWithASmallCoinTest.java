package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, has paid with a small coin while fees were low, and goes off. They have risen when it is back, with
 * just the blocks left that it needs. The wallet has large coins too.
 */
class BackWithASmallCoinTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int SPIKE_PER_KW = 25_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(5, 1_000_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theWalletIsAskedForWhatBlocksCostNow(boolean commitmentIsInABlock) {
        hub.earn(2, 15_000);
        chained.payAndPart(1, 1_000_000_000, EXPIRY);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        hub.end.node.feeratePerKw = 2_500;
        chained.mine(EXPIRY - 18 - ledger.height());
        chained.mine(commitmentIsInABlock ? 1 : 0);

        hub.asleepUntil = Integer.MAX_VALUE;
        ledger.fullBelowPerKw = SPIKE_PER_KW * 9 / 10;
        hub.end.node.feeratePerKw = SPIKE_PER_KW;
        chained.mine(EXPIRY - (commitmentIsInABlock ? 1 : 2) - ledger.height());
        hub.startAfterOutage();
        hub.tell(new Command.PayDebts());
        chained.mine(EXPIRY - ledger.height());

        assertThat(((OnChain) hub.end.state()).facts().taken().values())
                .as("what the hub has of 1,000,000 sat when the peer may take them")
                .anyMatch(ChainFacts.Taken::preimage);
    }
}
