package lnhub.protocol.channel.kit;

import java.util.List;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;

/** The child without which no mempool takes a zero-fee commitment. A third party pays, so no end's balance changes. */
public final class AnchorChild {
    private static final int PAYER = 9;
    private static final long COIN_SAT = 100_000;
    /** Enough to relay a commitment with 40 HTLCs. */
    private static final long FEE_SAT = 2_500;

    private AnchorChild() {
    }

    /** The commitment, and a child if it has a shared anchor. The child's coin may take a block. */
    public static List<Bytes> packageOf(Bytes commitment, TestLedger ledger, Ledgerbook book) {
        ChainTransaction parent = ChainTransaction.parse(commitment);
        int anchor = parent.outputs().stream().map(TransactionOutput::scriptPubkey).toList()
                .indexOf(Truc.ANCHOR_SCRIPT);
        if (anchor < 0) {
            return List.of(commitment);
        }
        TestNode payer = new TestNode(PAYER);
        OutPoint coin = ledger.pay(payer.coinScript(), COIN_SAT, 1).getFirst();
        book.paid(coin, COIN_SAT, payer.coinScript());
        Bytes child = TestChain.signCoins(CoinSpend.unsigned(Truc.VERSION, List.of(parent.outPoint(anchor), coin),
                List.of(CoinSpend.toStranger(COIN_SAT - FEE_SAT))), payer.key, book::paidSat);
        book.madeBy(ChainTransaction.parse(child).txid(), payer);
        return List.of(commitment, child);
    }
}
