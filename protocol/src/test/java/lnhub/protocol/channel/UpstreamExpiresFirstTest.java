package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Alice, has paid an HTLC on, and the peer is silent. Her commitment and her claim share the blocks until
 * the HTLC upstream expires. The peer shows the preimage once that has been failed.
 */
class UpstreamExpiresFirstTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final int LEAST_DELTA = 34;
    private static final int SAFE_DELTA = 60;
    private static final int USUAL_DELTA = 80;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, 1_000_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;
    private final ChainEnd peer = chained.bob;

    /** The estimates are right: the lower one would do for some block within 18, but for none of these. */
    @ParameterizedTest
    @CsvSource({"64, 200000, 25000", "68, 1000000, 25000", "70, 4000000, 12500"})
    void aClaimAfterALongOutageWaitsForNoCheapBlock(int late, long htlcSat, int soonPerKw) {
        fees(soonPerKw, 2_500, soonPerKw * 9 / 10);
        assertThat(lostSat(USUAL_DELTA, late, htlcSat)).isZero();
    }

    /** Her claim begins while there is time for a cheap block, and that time runs out. */
    @ParameterizedTest
    @CsvSource({"40, 400000, 125000", "43, 400000, 125000", "45, 400000, 125000", "46, 400000, 125000",
            "45, 1000000, 125000", "45, 400000, 50000", "45, 200000, 25000", "50, 400000, 125000"})
    void norDoesOneThatBeganALittleEarlier(int late, long htlcSat, int soonPerKw) {
        fees(soonPerKw, 2_500, soonPerKw * 9 / 10);
        assertThat(lostSat(SAFE_DELTA, late, htlcSat)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"200000, 50000, 2500", "500000, 125000, 12500"})
    void theLeastDeltaSufficesWhereEstimatesAreRight(long htlcSat, int soonPerKw, int laterPerKw) {
        fees(soonPerKw, laterPerKw, soonPerKw * 9 / 10);
        assertThat(lostSat(LEAST_DELTA, 0, htlcSat)).isZero();
    }

    @ParameterizedTest
    @CsvSource("400000, 25000, 125000")
    void theUsualOneWhereTheyAreTooLow(long htlcSat, int estimatePerKw, int askedPerKw) {
        fees(estimatePerKw, estimatePerKw, askedPerKw);
        assertThat(lostSat(USUAL_DELTA, 0, htlcSat)).isZero();
    }

    @ParameterizedTest
    @CsvSource("400000, 25000, 125000")
    void andSoDoesTheLeast(long htlcSat, int estimatePerKw, int askedPerKw) {
        fees(estimatePerKw, estimatePerKw, askedPerKw);
        assertThat(lostSat(LEAST_DELTA, 0, htlcSat)).isZero();
    }

    private void fees(int soonPerKw, int laterPerKw, int askedPerKw) {
        hub.end.node.soonPerKw = soonPerKw;
        hub.end.node.feeratePerKw = laterPerKw;
        ledger.fullBelowPerKw = askedPerKw;
    }

    /** @param late blocks after the expiry at which she is back, if she is away */
    private long lostSat(int delta, int late, long htlcSat) {
        hub.end.node.cltvExpiryDelta = delta;
        chained.payAndPart(1, htlcSat * 1000, EXPIRY);
        Origin origin = hub.end.commitments().offered().get(0).orElseThrow().origin();
        peer.mute = true;
        if (late > 0) {
            hub.asleepUntil = Integer.MAX_VALUE;
            chained.mine(EXPIRY + late - ledger.height());
            hub.startAfterOutage();
        }
        chained.mine(EXPIRY + delta - ChannelPolicy.DEFAULT.failUpstreamBlocks() - ledger.height());
        assertThat(chained.spender()).as("the commitment").isPresent();
        if (hub.end.state() instanceof Closed || open().isEmpty()) {
            return 0;
        }
        hub.tell(new Command.UpstreamExpiring(origin, ledger.height()));
        assertThat(hub.outcomes.get(origin).isFulfilled()).isFalse();
        peer.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        Claim claim = open().getFirst();
        assertThat(ledger.publish(List.of(chained.rival(peer, List.of(claim.outPoint()), htlcSat, htlcSat / 2))))
                .isEmpty();
        chained.mine(1);
        return ((OnChain) hub.end.state()).facts().taken().get(claim.outPoint()).preimage() ? htlcSat : 0;
    }

    private List<Claim> open() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).map(ChainClaims::open)
                .orElse(List.of()).stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).toList();
    }
}
