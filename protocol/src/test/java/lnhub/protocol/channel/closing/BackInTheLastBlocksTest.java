package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, has paid on an HTLC and was off for hours. A process that starts is told of no block until the next one
 * is found, and its commitment needs one block and the claim another.
 */
class BackInTheLastBlocksTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final Command PAID =
            new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty());

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private final ChainEnd hub = chained.bob;

    private void startAt(int height, boolean knewPreimage) {
        chained.payAndPart(1, 1_000_000_000, EXPIRY);
        if (knewPreimage) {
            hub.tell(PAID);
        }
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(height - ledger.height());
        hub.startAfterOutage();
        if (!knewPreimage) {
            hub.tell(PAID);
        }
        hub.tell(new Command.PayDebts());
    }

    /** @param knewPreimage else the channel downstream finds it in a block that was missed */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theTwoBlocksThatAreLeftAreUsed(boolean knewPreimage) {
        startAt(EXPIRY - 2, knewPreimage);
        chained.mine(2);
        assertThat(((OnChain) hub.end.state()).facts().taken().values())
                .as("what the hub has of 1,000,000 sat when the peer may take them")
                .anyMatch(ChainFacts.Taken::preimage);
    }

    @Test
    void withABlockToSpareThePeerHasUntilTheNextOneToTakeThePreimage() {
        startAt(EXPIRY - 3, true);
        assertThat(hub.end.state()).isInstanceOf(Normal.class);
        chained.mine(3);
        assertThat(((OnChain) hub.end.state()).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
    }
}
