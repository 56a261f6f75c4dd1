package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A full bitcoind asks for 1 sat/vB more than what it has thrown out last, and keeps what pays a rate between the two.
 * Such is the claim of the hub, Bob, for many HTLCs, when they become due.
 */
class JustBelowTheMinimumTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int HTLCS = 40;
    private static final long HTLC_SAT = 60_000;
    private static final int CALM_PER_KW = 2_500;
    private static final int SPIKE_PER_KW = 7_500;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @ValueSource(ints = {CALM_PER_KW - 100, CALM_PER_KW + 100})
    void htlcsDoNotPartFromAClaimThatNoneOfThemCanOutbid(int minimumPerKw) {
        chained.payAndPart(HTLCS, HTLC_SAT * 1000, EXPIRY);
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        chained.mine(EXPIRY - 25 - ledger.height());
        hub.end.node.feeratePerKw = CALM_PER_KW;
        chained.alice.tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        chained.mine(1);
        ledger.fullBelowPerKw = SPIKE_PER_KW;
        chained.mine(5);

        ledger.spike(minimumPerKw);
        hub.end.node.mempoolMinimum = minimumPerKw;
        hub.end.node.feeratePerKw = SPIKE_PER_KW;
        chained.mine(EXPIRY - ledger.height());

        long saved = !(hub.end.state() instanceof OnChain state) ? HTLCS
                : state.facts().taken().values().stream().filter(ChainFacts.Taken::preimage).count();
        assertThat((HTLCS - saved) * HTLC_SAT).as("what the peer can take back").isZero();
    }

    /** The coin does not pay for the haste of all, but for all in turn. */
    @ParameterizedTest
    @ValueSource(ints = {CALM_PER_KW - 100, CALM_PER_KW + 100})
    void oneThatIsDueDoesNotGoAheadOfAClaimThatItCannotOutbid(int minimumPerKw) {
        int htlcs = 21;
        long htlcSat = 40_000;
        int later = EXPIRY + 40;
        ChainedPair poor = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(0, 0, true),
                ChannelPolicy.DEFAULT);
        poor.bob.earn(1, 102_000);
        poor.pair.hold = true;
        for (int payment = 1; payment <= htlcs; payment++) {
            poor.pair.pay(poor.pair.alice, payment, htlcSat * 1000, payment == 1 ? EXPIRY : later);
        }
        poor.pair.exchange();
        poor.pair.disconnect();
        for (int id = 0; id < htlcs; id++) {
            poor.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        poor.mine(EXPIRY - 22 - ledger.height());
        poor.alice.mute = true;
        poor.bob.tell(new Command.ForceClose("test"));
        poor.bob.end.node.feeratePerKw = CALM_PER_KW;
        poor.mine(1);
        ledger.fullBelowPerKw = SPIKE_PER_KW * 9 / 10;
        poor.mine(2);

        ledger.spike(minimumPerKw);
        poor.bob.end.node.mempoolMinimum = minimumPerKw;
        poor.bob.end.node.feeratePerKw = SPIKE_PER_KW;
        poor.mine(later - ledger.height());

        long saved = !(poor.bob.end.state() instanceof OnChain state) ? htlcs
                : state.facts().taken().values().stream().filter(ChainFacts.Taken::preimage).count();
        assertThat((htlcs - saved) * htlcSat).as("what the peer can take back").isZero();
    }
}
