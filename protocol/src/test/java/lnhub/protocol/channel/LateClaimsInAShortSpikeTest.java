package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Alice, has paid HTLCs on, each of another expiry, and is back 20 blocks after the last: upstream they have
 * 50 more. Five blocks after that of her commitment ask for 500 sat/vB, the later ones for 10, as the estimates say.
 */
class LateClaimsInAShortSpikeTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final int HTLCS = 10;
    private static final int CALM_PER_KW = 2_500;
    private static final int SPIKE_PER_KW = 125_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    @ParameterizedTest
    @CsvSource({"3, 100000, 200000", "10, 1000000, 200000", "1, 400000, 400000"})
    void whatHasTimeUpstreamDoesNotSpendTheWalletOnTheNextBlock(int coins, long coinSat, long htlcSat) {
        ChainedPair chained = paidOn(coins, coinSat, htlcSat);
        ChainEnd hub = chained.alice;
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(EXPIRY + HTLCS + 19 - ledger.height());
        hub.end.node.feeratePerKw = CALM_PER_KW;
        hub.startAfterOutage();
        chained.mine(1);
        assertThat(chained.spender()).as("the commitment before the spike").isEmpty();
        chained.mine(() -> hub.end.node.soonPerKw = SPIKE_PER_KW);
        assertThat(chained.spender()).as("the commitment").isPresent();
        ledger.fullBelowPerKw = SPIKE_PER_KW;
        chained.mine(5);
        hub.end.node.soonPerKw = 0;
        ledger.fullBelowPerKw = CALM_PER_KW;
        chained.mine(45);

        assertThat(openSat(hub)).as("what is not taken back when it expires upstream").isZero();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees").isLessThan(htlcSat);
    }

    /** Her commitment was in a block before she went away: upstream there is just as much time. */
    @Tag("found")
    @ParameterizedTest
    @CsvSource({"3, 100000, 200000", "10, 1000000, 200000", "1, 400000, 400000"})
    void norWhereHerCommitmentWasInTime(int coins, long coinSat, long htlcSat) {
        ChainedPair chained = paidOn(coins, coinSat, htlcSat);
        ChainEnd hub = chained.alice;
        hub.end.node.feeratePerKw = CALM_PER_KW;
        while (chained.spender().isEmpty() && ledger.height() < EXPIRY + HTLCS) {
            chained.mine(1);
        }
        assertThat(chained.spender()).as("the commitment").isPresent();
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(EXPIRY + HTLCS + 19 - ledger.height());
        hub.end.node.soonPerKw = SPIKE_PER_KW;
        ledger.fullBelowPerKw = SPIKE_PER_KW;
        hub.startAfterOutage();
        chained.mine(5);
        hub.end.node.soonPerKw = 0;
        ledger.fullBelowPerKw = CALM_PER_KW;
        chained.mine(45);

        assertThat(openSat(hub)).as("what is not taken back when it expires upstream").isZero();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees").isLessThan(htlcSat);
    }

    private ChainedPair paidOn(int coins, long coinSat, long htlcSat) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, coinSat, true),
                ChannelPolicy.DEFAULT);
        ChainEnd hub = chained.alice;
        chained.pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.pair.pay(hub.end, id + 1, htlcSat * 1000, EXPIRY + id);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.mute = true;
        return chained;
    }

    private static long openSat(ChainEnd hub) {
        return !(hub.end.state() instanceof OnChain state) ? 0
                : ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                        .filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).mapToLong(Claim::amountSat).sum();
    }
}
