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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * As {@link RaceForWhatWasFailedUpstreamTest}, but the sender is not connected when his HTLC expires: it cannot be
 * failed, and he takes it back on chain. He pays what that costs, so his channel has a ledger without a storm.
 */
class RaceForWhatUpstreamTookBackTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final int UPSTREAM_EXPIRY = EXPIRY + 80;
    private static final long HTLC_SAT = 200_000;
    private static final int STORM_PER_KW = 125_000;
    private static final long RIVAL_SAT = 2_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair up = open(new SimLedger(TestNode.HEIGHT));
    private final ChainedPair down = open(ledger);
    private final ChainEnd incoming = up.bob;
    private final ChainEnd outgoing = down.alice;
    private final ChainEnd peer = down.bob;

    private static ChainedPair open(SimLedger ledger) {
        return ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(10, 1_000_000, true),
                ChannelPolicy.DEFAULT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePeerIsOutbid(boolean restarted) {
        forwardAndPart();
        peer.mute = true;
        outgoing.tell(new Command.ForceClose("test"));
        mine(1);
        fees(STORM_PER_KW);
        mine(UPSTREAM_EXPIRY + 6 - ledger.height());
        assertThat(((OnChain) incoming.end.state()).facts().taken().get(timeout(up.alice)).preimage()).isFalse();
        if (restarted) {
            outgoing.restart();
        }

        OutPoint output = timeout(outgoing);
        peer.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        Bytes rival = down.rival(peer, List.of(output), HTLC_SAT, RIVAL_SAT);
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        outgoing.tell(new Command.OutputSpentUnconfirmed(output, rival));
        fees(12_500);
        mine(36);
        fees(253);
        ledger.fullBelowPerKw = 0;
        mine(1);

        assertThat(((OnChain) outgoing.end.state()).facts().taken().get(output).preimage() ? HTLC_SAT : 0)
                .as("what the peer has taken, and nobody pays for").isZero();
    }

    /** Until then the hub has every reason to believe that upstream pays. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void alsoWhereHeHasShownThePreimageJustBefore(boolean restarted) {
        forwardAndPart();
        peer.mute = true;
        outgoing.tell(new Command.ForceClose("test"));
        mine(1);
        fees(STORM_PER_KW);
        while (!(incoming.end.state() instanceof OnChain closed && closed.spend().isPresent())) {
            mine(1);
        }
        OutPoint output = timeout(outgoing);
        peer.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        Bytes rival = down.rival(peer, List.of(output), HTLC_SAT, RIVAL_SAT);
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        outgoing.tell(new Command.OutputSpentUnconfirmed(output, rival));
        // The sender's transaction is with the miners, and pays more than the hub may.
        incoming.mute = true;
        incoming.tell(new Command.Settle(0, List.copyOf(outgoing.outcomes.values()).getFirst(),
                Optional.of(outgoing.end.ref)));
        mine(2);
        assertThat(((OnChain) incoming.end.state()).facts().taken().get(timeout(up.alice)).preimage()).isFalse();
        if (restarted) {
            outgoing.restart();
            outgoing.tell(new Command.OutputSpentUnconfirmed(output, rival));
        }

        fees(12_500);
        mine(36);
        fees(253);
        ledger.fullBelowPerKw = 0;
        mine(1);

        assertThat(((OnChain) outgoing.end.state()).facts().taken().get(output).preimage() ? HTLC_SAT : 0)
                .as("what the peer has taken, and nobody pays for").isZero();
    }

    private void forwardAndPart() {
        long msat = HTLC_SAT * 1000;
        incoming.end.node.relay = TestNode.always(outgoing.end.ref);
        up.pair.offer(up.pair.alice, 1, msat + 1_000, UPSTREAM_EXPIRY, Onions.build(1, List.of(
                Onions.between(incoming.end.node, down.pair.scid, msat, EXPIRY),
                Onions.last(peer.end.node, msat, EXPIRY, 1))).onion());
        up.pair.exchange();
        up.pair.disconnect();
        down.pair.hold = true;
        outgoing.end.tell(new Command.OfferHtlc(incoming.end.last(Effect.OfferTo.class).orElseThrow().offer()));
        down.pair.exchange();
        down.pair.disconnect();
        incoming.end.effects.clear();
        incoming.listener = effect -> {
            if (effect instanceof Effect.TellExpiring expiring) {
                outgoing.tell(new Command.UpstreamExpiring(new Origin.Forwarded(incoming.end.ref, expiring.htlcId()),
                        expiring.height()));
            }
        };
    }

    private void mine(int blocks) {
        for (int i = 0; i < blocks; i++) {
            down.mine(1);
            up.mine(1);
        }
    }

    private void fees(int perKw) {
        outgoing.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw;
    }

    private static OutPoint timeout(ChainEnd of) {
        return ChainClaims.of((OnChain) of.end.state(), of.end.node.signer(of.end.ref)).orElseThrow().all().stream()
                .filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT).findFirst().orElseThrow().outPoint();
    }
}
