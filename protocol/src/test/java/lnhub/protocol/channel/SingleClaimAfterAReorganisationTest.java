package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ReturnTransaction;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The only coin of the hub, Bob, pays for the claim of one HTLC when the preimage of another comes. The block with his
 * commitment is replaced by one that has it too, so the claim stays in the mempool. He begins anew, with both HTLCs
 * together: for a higher fee, but at no higher rate, and that replaces nothing (BIP 125). Then fees rise a little.
 */
class SingleClaimAfterAReorganisationTest {
    private static final long HTLC_SAT = 1_000_000;
    private static final int BLOCKS_LEFT = 3;
    private static final int BEFORE_PER_KW = 10_000;
    private static final int RISEN_PER_KW = 12_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(0, 0, true), ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;
    private final TestNode node = hub.end.node;

    /**
     * The coin is kept in the name of the first output of a claim, which may be either. The change of a large one comes
     * back in two outputs, that of a small one in one: so the old claim weighs more than is planned with, or less.
     */
    @ParameterizedTest
    @CsvSource({"false, 0, 900000, 9500", "false, 1, 900000, 9500", "true, 0, 900000, 9500", "true, 1, 900000, 9500",
        "false, 1, 200000, 9900", "true, 0, 200000, 9900", "true, 1, 200000, 9500", "true, 1, 200000, 9900",
        "true, 1, 200000, 10000", "true, 1, 200000, 11000", "true, 1, 900000, 10200"})
    void bothAreClaimedInTime(boolean reorganised, int firstPaid, long coinSat, int thenPerKw) {
        hub.earn(1, coinSat);
        PublishedClaim old = claimOneOfTwo(firstPaid);
        node.feeratePerKw = thenPerKw;
        if (reorganised) {
            replaceTheBlockUnder(old);
        }
        hub.listener = effect -> withdrawIfLacking(effect, old);
        ledger.fullBelowPerKw = RISEN_PER_KW - 100;
        for (int block = 0; block < BLOCKS_LEFT; block++) {
            chained.mine(() -> {
                node.blocksAsked.addFirst(RISEN_PER_KW);
                node.feeratePerKw = RISEN_PER_KW;
            });
        }

        assertThat(chained.book.spentSat(node, chained.spender().orElseThrow(), HTLC_SAT))
                .as("when the peer can take them back; refused: %s", chained.book.refused()).isEqualTo(2 * HTLC_SAT);
    }

    private PublishedClaim claimOneOfTwo(int firstPaid) {
        chained.payAndPart(2, HTLC_SAT * 1000, ledger.height() + 1 + BLOCKS_LEFT);
        chained.alice.mute = true;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(1);
        node.feeratePerKw = BEFORE_PER_KW;
        for (int id : List.of(firstPaid, 1 - firstPaid)) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        return ((OnChain) hub.end.state()).claims().getFirst();
    }

    /** bitcoind has the new block before the hub hears that the old one is gone. */
    private void replaceTheBlockUnder(PublishedClaim old) {
        Bytes signed = signed(old.transaction());
        hub.mute = true;
        chained.undo(1);
        hub.mute = false;
        chained.mine(() -> assertThat(ledger.publish(List.of(signed))).isEmpty());
        hub.tell(new Command.OutputSpentUnconfirmed(old.outputs().getFirst(), signed));
        // What has replaced it meanwhile is told after it.
        ledger.waitingSpends(old.outputs()).stream().filter(waiting -> !waiting.txid().equals(old.txid()))
                .forEach(next -> hub.tell(new Command.OutputSpentUnconfirmed(old.outputs().getFirst(), next.raw())));
    }

    /** As the node's wallets do, with a claim that has fallen behind and has given its coins back. */
    private void withdrawIfLacking(Effect effect, PublishedClaim old) {
        int nextPerKw = node.context(hub.end.ref).feerateWithin().applyAsInt(1);
        if (effect instanceof Effect.ReserveCoins wanted && hub.keepsCoinsFor().isEmpty()
                && !wanted.purpose().equals(ClaimBatch.purpose(old.outputs().getFirst()))
                && ledger.waitingBelow(nextPerKw).stream().anyMatch(entry -> entry.txid().equals(old.txid()))) {
            ReturnTransaction.of(old.coins(), old.feeSat(), node.coinScript(), nextPerKw)
                    .ifPresent(back -> hub.publish(List.of(signed(back))));
        }
    }

    private Bytes signed(Bytes transaction) {
        return TestChain.signCoins(transaction, node.key, chained.book::paidSat);
    }
}
