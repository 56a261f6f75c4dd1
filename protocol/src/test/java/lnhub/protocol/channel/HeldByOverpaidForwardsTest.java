package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Alice, learns the preimages of one HTLC and of many of which next to nothing was paid on, a block before
 * those expire. Its claim for all misses that block, and fees stay a little higher. The one cannot outbid the fee of
 * all, and the hub does not race for the others.
 */
class HeldByOverpaidForwardsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int LATER = EXPIRY + 24;
    private static final int OVERPAID = 28;
    private static final int HTLCS = OVERPAID + 1;
    private static final long HTLC_SAT = 140_000;
    private static final long LATER_SAT = 270_000;
    private static final long OUT_MSAT = 400_000;
    private static final long COIN_SAT = 1_000_000;
    private static final int ESTIMATE_PER_KW = 12_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, COIN_SAT, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;

    @ParameterizedTest
    @ValueSource(ints = {15_000, 24_000})
    void theOneThatHasTimeIsSaved(int laterPerKw) {
        close();
        chained.mine(EXPIRY - 1 - ledger.height());
        ledger.fullBelowPerKw = laterPerKw;
        hub.end.node.soonPerKw = ESTIMATE_PER_KW;
        hub.walletIsBusy = true;
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.walletCatchesUp();
        hub.end.node.soonPerKw = laterPerKw;
        chained.mine(1);
        List<OutPoint> overpaid = expired();
        chained.mine(LATER - ledger.height());

        assertThat(expired().stream().filter(output -> !overpaid.contains(output)).count() * LATER_SAT)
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
            chained.pair.pay(chained.bob.end, payment, LATER_SAT * 1000, LATER);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.mute = true;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(3);
    }

    private List<OutPoint> expired() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.isContested(ledger.height() + 1)).map(Claim::outPoint).toList();
    }
}
