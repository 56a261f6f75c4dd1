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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Alice, takes a few HTLCs together with many of which next to nothing was paid on, and no block has that when
 * those expire. They part, and outbid it. The peer pins them, so that their claim gives its coin back, and publishes
 * the old one again. With another coin they pay little, since the hub does not race for them: nothing outbids the old
 * claim then.
 */
class OldClaimOfOverpaidForwardsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int LATER = EXPIRY + 24;
    private static final int OVERPAID = 28;
    private static final int HTLCS = 30;
    private static final long HTLC_SAT = 140_000;
    private static final long OUT_MSAT = 400_000;
    private static final long COIN_SAT = 1_000_000;
    private static final int ESTIMATE_PER_KW = 12_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, COIN_SAT, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thoseThatHaveTimeAreSaved(boolean restarts) {
        close();
        chained.mine(EXPIRY - 1 - ledger.height());
        ledger.fullBelowPerKw = Integer.MAX_VALUE;
        hub.end.node.soonPerKw = ESTIMATE_PER_KW;
        hub.walletIsBusy = true;
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.walletCatchesUp();
        PublishedClaim old = ((OnChain) hub.end.state()).claims().stream()
                .filter(claim -> claim.outputs().size() == HTLCS).findFirst().orElseThrow();
        chained.mine(1);

        Bytes pin = chained.rival(chained.bob, expired(), 2 * COIN_SAT, COIN_SAT);
        show(pin, expired());
        ledger.forget(ChainTransaction.parse(pin).txid());
        // A wallet does not offer a coin that the mempool spends while it has another.
        hub.earn(1, COIN_SAT / 2);
        if (restarts) {
            hub.walletIsBusy = true;
            hub.restart();
        }
        show(TestChain.signCoins(old.transaction(), hub.end.node.key, chained.book::paidSat), old.outputs());
        hub.walletCatchesUp();
        ledger.fullBelowPerKw = old.feeratePerKw() * 5 / 4;
        hub.end.node.soonPerKw = (int) ledger.fullBelowPerKw;
        List<OutPoint> overpaid = expired();
        chained.mine(LATER - ledger.height());

        assertThat(expired().stream().filter(output -> !overpaid.contains(output)).count() * HTLC_SAT)
                .as("what else the peer can take back").isZero();
    }

    private void close() {
        TestNode node = hub.end.node;
        node.relay = TestNode.always(node.ref(1));
        chained.pair.hold = true;
        for (int payment = 1; payment <= OVERPAID; payment++) {
            Bytes onion = Onions.build(payment, List.of(
                    Onions.between(node, chained.pair.scid, OUT_MSAT, TestNode.HEIGHT + 1),
                    Onions.last(chained.bob.end.node, OUT_MSAT, TestNode.HEIGHT + 1, payment))).onion();
            chained.pair.offer(chained.bob.end, payment, HTLC_SAT * 1000, EXPIRY, onion);
        }
        for (int payment = OVERPAID + 1; payment <= HTLCS; payment++) {
            chained.pair.pay(chained.bob.end, payment, HTLC_SAT * 1000, LATER);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.mute = true;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(3);
    }

    private void show(Bytes transaction, List<OutPoint> outputs) {
        assertThat(ledger.publish(List.of(transaction))).isEmpty();
        outputs.forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, transaction)));
    }

    private List<OutPoint> expired() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.isContested(ledger.height() + 1)).map(Claim::outPoint).toList();
    }
}
