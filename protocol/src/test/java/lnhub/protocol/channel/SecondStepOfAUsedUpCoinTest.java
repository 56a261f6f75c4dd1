package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, takes back 70 forwards that have expired. Blocks ask for 33 sat/vB, a little more than his coin pays
 * for all, and then for some percent more each, up to 43: the coin still pays for 50. But it has kept the relay of one
 * replacement only, so the second must be light enough for what is left of that.
 */
@Tag("found")
class SecondStepOfAUsedUpCoinTest {
    private static final int EXPIRY = TestNode.HEIGHT + 10;
    private static final int FAILED_UPSTREAM =
            EXPIRY + Context.USUAL_CLTV_EXPIRY_DELTA - ChannelPolicy.DEFAULT.failUpstreamBlocks();
    private static final int HTLCS = 70;
    private static final long HTLC_SAT = 90_000;
    private static final long COIN_SAT = 365_000;
    private static final int ESTIMATE_PER_KW = 6_800;
    private static final int ASKED_PER_KW = 8_300;
    private static final int TOP_PER_KW = 10_800;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    /** In the second the rise is over sooner, and is no such case. */
    @ParameterizedTest
    @CsvSource({"1.03, 40", "1.05, 40"})
    void mostOfWhatTheCoinPaysForIsTakenBack(double factor, int least) {
        ChainedPair chained = closed();
        TestNode hub = chained.bob.end.node;
        hub.feeratePerKw = ESTIMATE_PER_KW;

        while (ledger.height() < FAILED_UPSTREAM) {
            int rises = Math.max(0, ledger.height() - (EXPIRY + 4));
            int askedPerKw = (int) Math.min(TOP_PER_KW, ASKED_PER_KW * Math.pow(factor, rises));
            ledger.fullBelowPerKw = askedPerKw;
            hub.blocksAsked.addFirst(askedPerKw);
            chained.mine(1);
        }

        assertThat(((OnChain) chained.bob.end.state()).facts().taken().size())
                .as("taken back when they are failed upstream").isGreaterThanOrEqualTo(least);
    }

    private ChainedPair closed() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(1, COIN_SAT, true),
                ChannelPolicy.DEFAULT, 8_000_000);
        chained.bob.end.node.walletSat = COIN_SAT;
        chained.bob.end.node.claimSat = COIN_SAT;
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.forward(chained.bob.end, payment, HTLC_SAT * 1000, EXPIRY);
        }
        chained.pair.exchange();
        assertThat(chained.bob.end.commitments().offered().htlcs()).as("taken on").hasSize(HTLCS);
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - 1 - ledger.height());
        return chained;
    }
}
