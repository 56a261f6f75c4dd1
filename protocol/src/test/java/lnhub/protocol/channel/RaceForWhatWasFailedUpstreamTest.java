package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The mempool is too full for the hub, Alice, to take an HTLC back before it is failed upstream. Then the peer shows
 * the preimage, for which nobody pays the hub any more. Fees fall, though not as far as to what the peer offers.
 */
class RaceForWhatWasFailedUpstreamTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final long HTLC_SAT = 200_000;
    private static final int STORM_PER_KW = 125_000;
    private static final long RIVAL_SAT = 2_000;
    /** Blocks after its expiry at which an HTLC is failed upstream. */
    private static final int UPSTREAM_LEFT = 75;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, 1_000_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;
    private final ChainEnd peer = chained.bob;

    @ParameterizedTest
    @CsvSource({"12500, false", "25000, false", "12500, true"})
    void thePeerIsOutbid(int laterPerKw, boolean restarted) {
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        peer.mute = true;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(1);
        fees(STORM_PER_KW);
        chained.mine(EXPIRY + UPSTREAM_LEFT - ledger.height());
        Origin origin = hub.end.commitments().offered().get(0).orElseThrow().origin();
        hub.tell(new Command.UpstreamExpiring(origin, ledger.height()));
        assertThat(hub.outcomes.get(origin).isFulfilled()).isFalse();
        if (restarted) {
            hub.restart();
        }

        OutPoint output = open().getFirst().outPoint();
        peer.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        Bytes rival = chained.rival(peer, List.of(output), HTLC_SAT, RIVAL_SAT);
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        hub.tell(new Command.OutputSpentUnconfirmed(output, rival));
        fees(laterPerKw);
        chained.mine(36);
        fees(253);
        ledger.fullBelowPerKw = 0;
        chained.mine(1);

        assertThat(((OnChain) hub.end.state()).facts().taken().get(output).preimage() ? HTLC_SAT : 0)
                .as("what the peer has taken, and nobody pays for").isZero();
    }

    private void fees(int perKw) {
        hub.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw;
    }

    private List<Claim> open() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).toList();
    }
}
