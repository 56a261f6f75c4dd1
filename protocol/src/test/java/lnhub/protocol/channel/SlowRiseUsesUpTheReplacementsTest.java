package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, takes back 20 forwards that have expired. His coin pays a little less for all than blocks ask for. At
 * the end of their race blocks ask for some percent more each, and then stay there: the coin still pays for most.
 */
@Tag("proof")
class SlowRiseUsesUpTheReplacementsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 10;
    private static final int FAILED_UPSTREAM =
            EXPIRY + Context.USUAL_CLTV_EXPIRY_DELTA - ChannelPolicy.DEFAULT.failUpstreamBlocks();
    private static final int HTLCS = 20;
    private static final long HTLC_SAT = 300_000;
    private static final long COIN_SAT = 930_000;
    private static final int ESTIMATE_PER_KW = 60_000;
    private static final int ASKED_PER_KW = 73_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    /** In the first the rise is over at once, and is no such case. */
    @ParameterizedTest
    @CsvSource({"1.04, 75000, 18", "1.04, 100000, 14", "1.05, 100000, 14", "1.04, 115000, 12"})
    void whatTheCoinPaysForAfterTheRiseIsTakenBack(double factor, int topPerKw, int payable) {
        ChainedPair chained = closed(HTLC_SAT);
        TestNode hub = chained.bob.end.node;
        hub.feeratePerKw = ESTIMATE_PER_KW;

        while (ledger.height() < FAILED_UPSTREAM) {
            int rises = Math.max(0, ledger.height() - (EXPIRY + 12));
            int askedPerKw = (int) Math.min(topPerKw, ASKED_PER_KW * Math.pow(factor, rises));
            ledger.fullBelowPerKw = askedPerKw;
            hub.blocksAsked.addFirst(askedPerKw);
            chained.mine(1);
        }

        assertThat(((OnChain) chained.bob.end.state()).facts().taken().size())
                .as("taken back when they are failed upstream").isGreaterThanOrEqualTo(payable);
    }

    /** Half of 19 outbids the fee of all, and pays what blocks ask for. Half of 18, for a tenth more, does not. */
    @ParameterizedTest
    @ValueSource(longs = {98_000, 100_000})
    void aSmallStepIsTakenWhereTooFewWouldStayForALargerOne(long htlcSat) {
        ChainedPair chained = closed(htlcSat);
        TestNode hub = chained.bob.end.node;
        hub.feeratePerKw = 70_000;
        ledger.fullBelowPerKw = 72_000;

        while (ledger.height() < FAILED_UPSTREAM) {
            hub.blocksAsked.addFirst((int) ledger.fullBelowPerKw);
            chained.mine(1);
        }

        assertThat(((OnChain) chained.bob.end.state()).facts().taken().size())
                .as("taken back when they are failed upstream").isGreaterThanOrEqualTo(HTLCS - 1);
    }

    private ChainedPair closed(long htlcSat) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(1, COIN_SAT, true),
                ChannelPolicy.DEFAULT, 8_000_000);
        chained.bob.end.node.walletSat = COIN_SAT;
        chained.bob.end.node.claimSat = COIN_SAT;
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.forward(chained.bob.end, payment, htlcSat * 1000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - 1 - ledger.height());
        return chained;
    }
}
