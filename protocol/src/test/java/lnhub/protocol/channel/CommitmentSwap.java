package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** A peer puts his commitment in the place of the hub's in the mempool, with a child that outbids it. */
final class CommitmentSwap {
    private CommitmentSwap() {
    }

    /** The hub sees it. @param feeSat of the peer's child */
    static void by(ChainEnd peer, ChainedPair chained, SimLedger ledger, long feeSat) {
        Rogue rogue = new Rogue(peer.end.node, peer.end.ref);
        rogue.keep(peer.end.ref, peer.end.state());
        Rogue.Kept his = List.copyOf(rogue.kept()).getLast();
        assertThat(ledger.publish(List.of(his.transaction(), child(chained, ledger, peer, his, feeSat)))).isEmpty();
        ChainEnd hub = peer == chained.alice ? chained.bob : chained.alice;
        hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, his.transaction()));
    }

    private static Bytes child(ChainedPair chained, SimLedger ledger, ChainEnd peer, Rogue.Kept his, long feeSat) {
        TestNode node = peer.end.node;
        long coinSat = 2 * feeSat;
        OutPoint coin = ledger.pay(node.coinScript(), coinSat, 1).getFirst();
        chained.book.paid(coin, coinSat, node.coinScript());
        ClaimTransaction child = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(
                List.of(AnchorClaim.of(ChainClaims.channel(peer.end.commitments().params()), his.commitment(), true)
                        .orElseThrow()),
                List.of(new FeeInput(coin, coinSat, FeeInput.P2WPKH_WITNESS_SIZE)), node.coinScript(), 253,
                Long.MAX_VALUE, feeSat, ClaimRequest.Unconfirmed.NONE));
        return TestChain.signCoins(child.signed(node.signer(peer.end.ref)::signClaim), node.key, chained.book::paidSat);
    }
}
