package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.simulation.HeldForwards;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alice gives her HTLC six weeks, and closes. Bob's operator, or his program, has the preimage in the fifth. */
@Tag("proof")
class HeldLongAfterTheCloseTest {
    private static final int HEIGHT = 1_000;
    private static final int WEEK = 1_008;
    private static final long AMOUNT = 2_000_000_000L;
    private static final long EXPIRY = HEIGHT + 6 * WEEK;
    private static final Settlement PAID = new Settlement.Fulfilled(Onions.preimage(1));

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT));
    private final Pair pair = chained.pair;
    private boolean programIsThere = true;

    @Test
    void aHoldInvoiceThatIsSettledInTimeIsPaid() {
        chained.payAndPart(1, AMOUNT, EXPIRY);
        closeAndWait();
        chained.bob.tell(new Command.Settle(0, PAID, Optional.empty()));
        assertClaimed();
    }

    @Test
    void aForwardThatAProgramSettlesBeforeItsAutoFailHeightIsPaid() {
        askTheProgram();
        closeAndWait();
        chained.bob.tell(new Command.EndHeld(0, PAID));
        assertClaimed();
    }

    @Test
    void oneThatNobodyDecidesOnDoesNotKeepTheChannel() {
        askTheProgram();
        programIsThere = false;
        closeAndWait();
        assertThat(pair.bob.state()).isInstanceOf(Closed.class);
    }

    private void askTheProgram() {
        pair.bob.node.relay = HeldForwards.relay(() -> programIsThere);
        HeldForwards.sendToBob(pair, AMOUNT, EXPIRY, EXPIRY - 80);
        pair.disconnect();
    }

    private void closeAndWait() {
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(4 * WEEK + 10);
    }

    private void assertClaimed() {
        chained.mine(10);
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(ChainedPair.CAPACITY_SAT / 2 + AMOUNT / 1_000);
    }
}
