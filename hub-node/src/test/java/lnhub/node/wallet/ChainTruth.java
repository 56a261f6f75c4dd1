package lnhub.node.wallet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.SteppedChain;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes32;

/**
 * What blocks and mempool give the wallet at one moment, read anew and without any of the wallet's code. Payees have
 * scripts and strangers one key, so all other keys are the wallet's.
 */
final class ChainTruth {
    private static final int P2WPKH_LENGTH = 22;
    /** No reorganisation of the simulation is so deep. */
    private static final int FINAL = 6;

    /** Of all transactions; 0 in the mempool. */
    final Map<Bytes32, Integer> heights = new HashMap<>();
    /** Spent or not. */
    final Map<OutPoint, Coin> paid = new HashMap<>();
    private final Map<OutPoint, Bytes32> spenders = new HashMap<>();
    private final int tip;

    record Coin(long amountSat, int height) {
    }

    ChainTruth(SteppedChain chain, int from, int tip) {
        this.tip = tip;
        for (int height = from; height <= tip; height++) {
            add(chain.at(height).transactions(), height);
        }
        add(chain.mempool(), 0);
    }

    private void add(List<ChainTransaction> transactions, int height) {
        for (ChainTransaction tx : transactions) {
            heights.put(tx.txid(), height);
            inputs(tx).forEach(coin -> spenders.put(coin, tx.txid()));
            for (int i = 0; i < tx.outputs().size(); i++) {
                TransactionOutput output = tx.outputs().get(i);
                if (output.scriptPubkey().length() == P2WPKH_LENGTH
                        && !output.scriptPubkey().equals(TestMoney.SCRIPT)) {
                    paid.put(tx.outPoint(i), new Coin(output.amountSat(), height));
                }
            }
        }
    }

    static List<OutPoint> inputs(ChainTransaction tx) {
        return tx.inputs().stream().map(ChainTransaction.Input::outPoint).toList();
    }

    Map<OutPoint, Coin> unspent() {
        Map<OutPoint, Coin> unspent = new HashMap<>(paid);
        unspent.keySet().removeAll(spenders.keySet());
        return unspent;
    }

    int height(Bytes32 txid) {
        return heights.getOrDefault(txid, 0);
    }

    boolean isFinal(Bytes32 txid) {
        return height(txid) > 0 && tip + 1 - height(txid) >= FINAL;
    }

    /** Whether another has spent one of its inputs for good. */
    boolean isBeaten(ChainTransaction tx) {
        return inputs(tx).stream().map(spenders::get)
                .anyMatch(other -> other != null && !other.equals(tx.txid()) && isFinal(other));
    }

    /** @param made all transactions that anybody has made */
    boolean isExcluded(ChainTransaction tx, Map<Bytes32, ChainTransaction> made) {
        return isBeaten(tx) || inputs(tx).stream().map(coin -> made.get(coin.txid()))
                .anyMatch(parent -> parent != null && isExcluded(parent, made));
    }
}
