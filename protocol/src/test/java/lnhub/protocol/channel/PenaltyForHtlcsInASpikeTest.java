package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Alice, has paid HTLCs on, and the peer publishes a revoked commitment with them. Twenty blocks ask for
 * 500 sat/vB, the later ones for 10, as the estimates say. Nothing is urgent: what he takes is taken from him again.
 */
@Tag("proof")
class PenaltyForHtlcsInASpikeTest {
    private static final int EXPIRY = TestNode.HEIGHT + 500;
    private static final int HTLCS = 20;
    private static final int CALM_PER_KW = 2_500;
    private static final int SPIKE_PER_KW = 125_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;

    @ParameterizedTest
    @CsvSource({"20000", "45000", "60000", "200000"})
    void whatCanBeTakenAgainIsNotBurnt(long htlcSat) {
        breach(hub, htlcSat);
        chained.mine(() -> {
            hub.end.node.feeratePerKw = SPIKE_PER_KW;
            hub.end.node.laterPerKw = CALM_PER_KW;
            ledger.fullBelowPerKw = SPIKE_PER_KW;
        });
        assertThat(chained.spender()).as("the revoked commitment").isPresent();
        chained.mine(20);
        hub.end.node.feeratePerKw = CALM_PER_KW;
        ledger.fullBelowPerKw = CALM_PER_KW;
        chained.mine(20);

        assertThat(open()).as("penalties that are in no block").isEmpty();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees, for HTLCs of %d sat", HTLCS * htlcSat)
                .isLessThan(HTLCS * htlcSat / 5);
    }

    /** Mempools are full meanwhile, and no estimate is below what they ask for: not even that for a day. */
    @ParameterizedTest
    @CsvSource({"20000, 25000", "20000, 37500", "45000, 75000"})
    void norWhereMempoolsAreFullMeanwhile(long htlcSat, int minimumPerKw) {
        breach(hub, htlcSat);
        chained.mine(() -> fees(SPIKE_PER_KW, minimumPerKw));
        assertThat(chained.spender()).as("the revoked commitment").isPresent();
        chained.mine(20);
        fees(CALM_PER_KW, 253);
        chained.mine(20);

        assertThat(open()).as("penalties that are in no block").isEmpty();
        assertThat(chained.book.feesSat(hub.end.node))
                .as("fees, also of the balances, for HTLCs of %d sat", HTLCS * htlcSat).isLessThan(HTLCS * htlcSat / 4);
    }

    /** His own HTLCs he cannot touch for days, so two dear ones are waited out. */
    @ParameterizedTest
    @CsvSource({"20000, 25000", "45000, 75000"})
    void norWhatHeCannotTakeForDays(long htlcSat, int dearPerKw) {
        breach(chained.bob, htlcSat);
        chained.mine(() -> {
            fees(dearPerKw, 253);
            hub.end.node.laterPerKw = dearPerKw;
        });
        assertThat(chained.spender()).as("the revoked commitment").isPresent();
        chained.mine(288);
        fees(CALM_PER_KW, 253);
        chained.mine(20);

        assertThat(open()).as("penalties that are in no block").isEmpty();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees, for HTLCs of %d sat", HTLCS * htlcSat)
                .isLessThan(HTLCS * htlcSat / 5);
    }

    private void fees(int blockPerKw, int minimumPerKw) {
        hub.end.node.feeratePerKw = blockPerKw;
        hub.end.node.laterPerKw = CALM_PER_KW;
        hub.end.node.mempoolMinimum = minimumPerKw;
        ledger.fullBelowPerKw = blockPerKw;
        ledger.spike(minimumPerKw);
    }

    private void breach(ChainEnd payer, long htlcSat) {
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(payer.end, payment, htlcSat * 1000, EXPIRY);
        }
        chained.pair.exchange();
        Rogue cheater = new Rogue(chained.pair.bob.node, chained.pair.bob.ref);
        cheater.keep(chained.pair.bob.ref, chained.pair.bob.state());
        chained.pair.pay(hub.end, HTLCS + 1, htlcSat * 1000, EXPIRY);
        chained.pair.exchange();
        chained.bob.publish(List.of(cheater.kept().getFirst().transaction()));
        chained.bob.mute = true;
    }

    private List<Claim> open() {
        return !(hub.end.state() instanceof OnChain state) ? List.of()
                : ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                        .filter(claim -> claim.kind() == Claim.Kind.PENALTY_HTLC).toList();
    }
}
