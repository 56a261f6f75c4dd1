package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, offers a little less than the estimate for hours, since he cannot offer more. Then he can. Estimates
 * are right all the time, and blocks have passed over one rate only: it is no reason for more than one step.
 */
class StepsThatWereMissedTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 40;
    private static final int STORM_PER_KW = 25_000;
    private static final long HTLC_SAT = 4_000_000;
    private static final long SMALL_SAT = 134_000;
    private static final int DOUBLINGS = 5;
    private static final long ONE_STEP_SAT = 180_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);

    /** The smaller coin pays three quarters of the estimate, the larger one a twentieth less than all of it. */
    @ParameterizedTest
    @CsvSource({"22000, 8", "22000, 4", "28000, 8", "28000, 4"})
    void aClaimThatGetsALargerCoin(long coinSat, int blocksLeft) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(0, 0, true),
                ChannelPolicy.DEFAULT);
        ChainEnd hub = chained.bob;
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        chained.alice.mute = true;
        hub.tell(new Command.ForceClose("the peer has asked for it"));
        chained.mine(2);
        hub.earn(1, coinSat);
        hub.end.node.feeratePerKw = STORM_PER_KW;
        ledger.fullBelowPerKw = STORM_PER_KW * 99 / 100;
        settle(hub, 0);
        chained.mine(EXPIRY - 2 - blocksLeft - ledger.height());
        assertThat(state(hub).claims()).singleElement().matches(claim -> claim.feeratePerKw() < STORM_PER_KW);
        hub.earn(1, 3_000_000);
        chained.mine(blocksLeft + 1);
        assertSavedForOneStep(chained);
    }

    /**
     * Half of a small HTLC that is due is all that the child may pay. The preimages of the others come late, before the
     * wallet has answered: one brings most of what is due, or each of them no more than was due before it.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChildWhoseBudgetGrows(boolean isGradual) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(10, 300_000, true),
                ChannelPolicy.DEFAULT, 0);
        ChainEnd hub = chained.bob;
        chained.pair.hold = true;
        for (int id = 0; id <= DOUBLINGS; id++) {
            chained.pair.pay(chained.pair.alice, id + 1, SMALL_SAT * 1000 << Math.max(0, id - 1), EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - 19 - ledger.height());
        hub.end.node.feeratePerKw = STORM_PER_KW * 92 / 100;
        hub.end.node.soonPerKw = STORM_PER_KW;
        ledger.fullBelowPerKw = STORM_PER_KW * 99 / 100;
        settle(hub, 0);
        hub.tell(new Command.ForceClose("the peer has asked for it"));
        chained.mine(13);
        assertThat(chained.spender()).isEmpty();
        hub.walletIsBusy = true;
        for (int id = 1; id <= DOUBLINGS; id++) {
            settle(hub, isGradual ? id : DOUBLINGS + 1 - id);
        }
        hub.walletCatchesUp();
        chained.mine(1);
        assertThat(chained.spender()).isPresent();
        assertThat(chained.book.feesSat(hub.end.node)).as("the hub's fees").isLessThan(ONE_STEP_SAT);
    }

    private static void settle(ChainEnd hub, int id) {
        hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
    }

    private static OnChain state(ChainEnd hub) {
        return (OnChain) hub.end.state();
    }

    private static void assertSavedForOneStep(ChainedPair chained) {
        assertThat(state(chained.bob).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
        assertThat(chained.book.feesSat(chained.bob.end.node)).as("the hub's fees").isLessThan(ONE_STEP_SAT);
    }
}
