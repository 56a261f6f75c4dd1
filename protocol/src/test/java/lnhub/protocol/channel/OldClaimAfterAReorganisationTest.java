package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The commitment of the hub, Bob, confirms in a spike with one block left for half of its HTLCs, and he takes all of
 * them together. A reorganisation moves the commitment to a later block, and he begins anew: those that have expired
 * by then go apart from the others. The peer publishes the old claim again, which neither half can outbid.
 */
@Tag("proof")
class OldClaimAfterAReorganisationTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int LATER = 15;
    private static final int HTLCS = 30;
    private static final long HTLC_SAT = 30_000;
    private static final int ESTIMATE_PER_KW = 12_000;
    private static final int SPIKE_PER_KW = 16_000;
    private static final long RIVAL_SAT = 400_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itIsTakenUpWhetherOrNotItWasSeenBefore(boolean seenBefore) {
        closeLate();
        PublishedClaim old = state().claims().getFirst();
        Bytes signed = TestChain.signCoins(old.transaction(), hub.end.node.key, chained.book::paidSat);
        chained.mine(() -> hub.walletIsBusy = true);
        if (seenBefore) {
            List<OutPoint> first = expired().subList(0, 1);
            Bytes rival = chained.rival(chained.alice, first, 2 * RIVAL_SAT, RIVAL_SAT);
            show(rival, first);
            ledger.forget(ChainTransaction.parse(rival).txid());
            show(signed, old.outputs());
        }
        hub.walletCatchesUp();

        chained.undo(2);
        ledger.fullBelowPerKw = Integer.MAX_VALUE;
        chained.mine(2);
        ledger.fullBelowPerKw = 0;
        chained.mine(() -> assertThat(ledger.publish(List.of(signed))).isEmpty());
        ledger.fullBelowPerKw = SPIKE_PER_KW;
        List<OutPoint> early = expired();
        show(signed, old.outputs());
        chained.mine(EXPIRY + LATER - ledger.height());

        assertThat(expired().stream().filter(output -> !early.contains(output)).count() * HTLC_SAT)
                .as("what else the peer can take back").isZero();
    }

    private void closeLate() {
        chained.pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.pair.pay(chained.alice.end, id + 1, HTLC_SAT * 1000, EXPIRY + (id < HTLCS / 2 ? 0 : LATER));
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.mute = true;
        chained.mine(EXPIRY - 2 - ledger.height());
        chained.alice.mute = true;
        assertThat(ledger.publish(List.of(state().transaction().orElseThrow()))).isEmpty();
        chained.mine(() -> {
            hub.mute = false;
            hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        });
        ledger.fullBelowPerKw = SPIKE_PER_KW;
    }

    private void show(Bytes transaction, List<OutPoint> outputs) {
        assertThat(ledger.publish(List.of(transaction))).isEmpty();
        outputs.forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, transaction)));
    }

    private OnChain state() {
        return (OnChain) hub.end.state();
    }

    private List<OutPoint> expired() {
        return !(hub.end.state() instanceof OnChain state) ? List.of()
                : ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                        .filter(claim -> claim.isContested(ledger.height() + 1)).map(Claim::outPoint).toList();
    }
}
