package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/**
 * The hub, Alice, takes many expired HTLCs back from the peer's commitment, and fees double. The peer outbids that for
 * one of them, replaces his own claim, and publishes the hub's again: none of the HTLCs can outbid it alone.
 */
class OwnClaimAsAPinTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final int HTLCS = 30;
    private static final long HTLC_SAT = 50_000;
    private static final int CALM_PER_KW = 3_000;
    /** Blocks after its expiry at which an HTLC is failed upstream. */
    private static final int UPSTREAM_LEFT = 75;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;
    private final ChainEnd peer = chained.bob;

    @Test
    void thoseThatThePeerHasNotTouchedOutbidItTogether() {
        PublishedClaim all = expire();
        OutPoint shown = claims().htlcs().values().stream().filter(output -> output.htlc().id() == 0).findFirst()
                .orElseThrow().outPoint();
        peer.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        Bytes rival = chained.rival(peer, List.of(shown), 4 * all.feeSat(), 2 * all.feeSat());
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        ledger.forget(ChainTransaction.parse(rival).txid());
        assertThat(ledger.publish(List.of(all.transaction()))).isEmpty();
        hub.tell(new Command.OutputSpentUnconfirmed(shown, rival));

        hub.end.node.feeratePerKw = 2 * CALM_PER_KW;
        ledger.fullBelowPerKw = 2 * CALM_PER_KW;
        all.outputs().forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, all.transaction())));
        chained.mine(UPSTREAM_LEFT);

        assertThat((HTLCS - chained.book.spends(Set.copyOf(all.outputs())).size()) * HTLC_SAT)
                .as("what the peer can take once it is failed upstream").isZero();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees").isLessThan(HTLCS * HTLC_SAT / 10);
    }

    private PublishedClaim expire() {
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(hub.end, payment, HTLC_SAT * 1000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        peer.tell(new Command.ForceClose("test"));
        peer.mute = true;
        hub.end.node.feeratePerKw = CALM_PER_KW;
        chained.mine(EXPIRY - ledger.height());
        return ((OnChain) hub.end.state()).claims().stream().filter(claim -> claim.outputs().size() == HTLCS)
                .findFirst().orElseThrow();
    }

    private ChainClaims claims() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow();
    }
}
