package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.TestLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * A block with room takes a cheap commitment of the peer's, and is undone; all later ones ask for
 * {@link PinningCases#BLOCK_SAT_PER_VBYTE}. What spent its outputs meanwhile stays in the mempool, and is not held to
 * the number of descendants that it may have there. The hub is Alice.
 */
public final class UndoneCommitmentCases {
    private static final int CALM_PER_KW = 253;
    private static final int ESTIMATE_PER_KW = 2 * 250 * PinningCases.BLOCK_SAT_PER_VBYTE;
    private static final long HTLC_SAT = 2_000_000;
    private static final long PAID_HTLC_SAT = 20_000;
    private static final long PEERS_COIN_SAT = 100_000;
    private static final long FAN_FEE_SAT = 1_000;
    private static final long FEE_SAT = 120;

    private final TestLedger ledger;
    private final Consumer<Bytes32> room;
    private final ChainedPair chained;
    private final ChainEnd hub;
    private final ChainEnd peer;
    private final FeeInput peersCoin;
    private final int expiry;

    /** @param room has the next block take this transaction, whatever it pays */
    public UndoneCommitmentCases(TestLedger ledger, Consumer<Bytes32> room) {
        this.ledger = ledger;
        this.room = room;
        this.chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(4, 1_000_000, true),
                ChannelPolicy.DEFAULT);
        this.hub = chained.alice;
        this.peer = chained.bob;
        OutPoint coin = ledger.pay(peer.end.node.coinScript(), PEERS_COIN_SAT, 1).getFirst();
        this.peersCoin = new FeeInput(coin, PEERS_COIN_SAT, FeeInput.P2WPKH_WITNESS_SIZE);
        this.expiry = ledger.height() + 40;
        chained.catchUp();
        chained.pair.hold = true;
        peer.mute = true;
    }

    /** It is his current one, so he risks nothing. */
    public void thePeerSpendsItsAnchor(int descendants) {
        chained.pair.pay(peer.end, 1, HTLC_SAT * 1000, expiry);
        chained.pair.exchange();
        Rogue.Kept current = kept();
        confirm(current, 0);
        Claim anchor = AnchorClaim.of(ChainClaims.channel(peer.end.commitments()), current.commitment())
                .orElseThrow();
        ClaimTransaction child = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(List.of(anchor),
                List.of(peersCoin), peer.end.node.coinScript(), CALM_PER_KW, Long.MAX_VALUE, 0,
                ClaimRequest.Unconfirmed.NONE));
        publish(TestChain.signCoins(child.signed(peer.end.node.signer(peer.end.ref)), peer.end.node.key,
                spent -> PEERS_COIN_SAT));
        fanOut(new OutPoint(child.txid(), 0), child.outputs().getFirst().amountSat(), descendants - 2);
        undoAndWait(current);
    }

    /** It is revoked, and has HTLCs that are about to expire: their penalties are descendants too. */
    public void theHubPunishes(int htlcs) {
        for (int payment = 1; payment <= htlcs; payment++) {
            chained.pair.pay(peer.end, payment + 1, PAID_HTLC_SAT * 1000, ledger.height() + 16);
        }
        chained.pair.exchange();
        Rogue.Kept revoked = kept();
        for (int id = 0; id < htlcs; id++) {
            hub.end.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 2)), Optional.empty()));
        }
        chained.pair.exchange();
        chained.pair.pay(peer.end, 1, HTLC_SAT * 1000, expiry);
        chained.pair.exchange();
        confirm(revoked, htlcs);
        undoAndWait(revoked);
    }

    private Rogue.Kept kept() {
        Rogue rogue = new Rogue(peer.end.node, peer.end.ref);
        rogue.keep(peer.end.ref, peer.end.state());
        return rogue.kept().getLast();
    }

    /** @param htlcId of the large HTLC, whose preimage the hub has by then */
    private void confirm(Rogue.Kept commitment, long htlcId) {
        chained.pair.disconnect();
        hub.end.node.feeratePerKw = CALM_PER_KW;
        hub.tell(new Command.Settle(htlcId, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        publish(commitment.transaction());
        room.accept(commitment.commitment().txid());
        chained.mine(1);
        assertThat(chained.spender().map(ChainTransaction::txid)).hasValue(commitment.commitment().txid());
    }

    /** One transaction, and so many children of it. */
    private void fanOut(OutPoint coin, long coinSat, int children) {
        TestNode node = peer.end.node;
        long eachSat = (coinSat - FAN_FEE_SAT) / children;
        Bytes parent = CoinSpend.signed(new FeeInput(coin, coinSat, FeeInput.P2WPKH_WITNESS_SIZE), node,
                Collections.nCopies(children, new TransactionOutput(eachSat, node.coinScript())));
        publish(parent);
        IntStream.range(0, children).mapToObj(ChainTransaction.parse(parent)::outPoint).forEach(part ->
                publish(CoinSpend.signed(new FeeInput(part, eachSat, FeeInput.P2WPKH_WITNESS_SIZE), node,
                        List.of(CoinSpend.toStranger(eachSat - FEE_SAT)))));
    }

    private void undoAndWait(Rogue.Kept commitment) {
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        chained.undo(1);
        hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, commitment.transaction()));
        while (ledger.height() < expiry && chained.spender().isEmpty()) {
            hub.tell(new Command.PayDebts());
            chained.mine(1);
        }
        assertThat(chained.spender()).as("the commitment in a block when the HTLC expires; refused: %s",
                chained.book.refused()).isPresent();
    }

    private void publish(Bytes transaction) {
        assertThat(ledger.publish(List.of(transaction))).as("why the peer's transaction is refused").isEmpty();
    }
}
