package lnhub.protocol.channel.kit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Who has what on chain, and who has paid which fees: reckoned from what was paid out and from all blocks since. */
public final class Ledgerbook {
    /** A transaction in a block. */
    public record Mined(ChainTransaction transaction, Bytes raw, int height) {
    }

    private record Output(long amountSat, Bytes script) {
    }

    private final Map<OutPoint, Output> paid = new LinkedHashMap<>();
    /** Every output that comes of what was paid out, in this branch of the chain or another. */
    private final Map<OutPoint, Output> known = new HashMap<>();
    private final Set<OutPoint> fundings = new HashSet<>();
    private final Map<Bytes32, TestNode> makers = new HashMap<>();
    private final List<Mined> chain = new ArrayList<>();
    private final List<Mined> undone = new ArrayList<>();
    /** Why transactions were refused, in order. */
    public final List<String> refusals = new ArrayList<>();

    /** The same without repetitions. */
    public Set<String> refused() {
        return new LinkedHashSet<>(refusals);
    }

    public void paid(OutPoint outPoint, long amountSat, Bytes script) {
        paid.put(outPoint, new Output(amountSat, script));
        known.put(outPoint, new Output(amountSat, script));
    }

    public void funding(OutPoint outPoint, long amountSat) {
        fundings.add(outPoint);
        paid(outPoint, amountSat, Bytes.EMPTY);
    }

    /** Rather than made by a transaction since. */
    boolean isPaidOut(OutPoint outPoint) {
        return paid.containsKey(outPoint);
    }

    public long paidSat(OutPoint outPoint) {
        return known.get(outPoint).amountSat();
    }

    public void madeBy(Bytes32 txid, TestNode node) {
        makers.putIfAbsent(txid, node);
    }

    public boolean isMadeBy(Bytes32 txid, TestNode node) {
        return makers.get(txid) == node;
    }

    /** How many transactions were made. */
    public int made() {
        return makers.size();
    }

    public boolean isFunding(OutPoint output) {
        return fundings.contains(output);
    }

    public void refused(TestNode node, String why) {
        refusals.add(node + ": " + why);
    }

    /** @param transactions of a block: those that have nothing to do with what was paid out are passed over */
    public void mined(int height, List<Bytes> transactions) {
        for (Bytes raw : transactions) {
            ChainTransaction transaction = ChainTransaction.parse(raw);
            if (transaction.inputs().stream().anyMatch(input -> known.containsKey(input.outPoint()))) {
                chain.add(new Mined(transaction, raw, height));
                known.putAll(outputs(transaction));
            }
        }
    }

    public void undone(int fromHeight) {
        chain.removeIf(mined -> mined.height() >= fromHeight && undone.add(mined));
    }

    /** What reorganisations have taken out of the chain, whether or not it has come back. */
    public List<Mined> undone() {
        return undone;
    }

    public List<Mined> chain() {
        return chain;
    }

    /** What spends these in the chain. */
    public Map<OutPoint, Mined> spends(Set<OutPoint> wanted) {
        Map<OutPoint, Mined> spends = new TreeMap<>();
        for (Mined mined : chain) {
            mined.transaction().inputs().stream().filter(input -> wanted.contains(input.outPoint()))
                    .forEach(input -> spends.put(input.outPoint(), mined));
        }
        return spends;
    }

    /** What a node has of its wallet's coins and of what its claims have paid, and the fees it has paid on top. */
    public long grossSat(TestNode node, Set<Bytes> closeScripts) {
        Bytes coins = node.coinScript();
        long sum = unspent().values().stream().filter(output -> closeScripts.contains(output.script())
                || output.script().equals(coins)).mapToLong(Output::amountSat).sum();
        return sum + feesSat(node);
    }

    /** What can be spent with this script, by output. */
    public Map<OutPoint, Long> unspentSat(Bytes script) {
        Map<OutPoint, Long> found = new TreeMap<>();
        unspent().forEach((outPoint, output) -> {
            if (output.script().equals(script)) {
                found.put(outPoint, output.amountSat());
            }
        });
        return found;
    }

    private Map<OutPoint, Output> unspent() {
        Map<OutPoint, Output> unspent = new HashMap<>(paid);
        for (Mined mined : chain) {
            mined.transaction().inputs().forEach(input -> unspent.remove(input.outPoint()));
            unspent.putAll(outputs(mined.transaction()));
        }
        return unspent;
    }

    private static Map<OutPoint, Output> outputs(ChainTransaction transaction) {
        Map<OutPoint, Output> outputs = new HashMap<>();
        for (int index = 0; index < transaction.outputs().size(); index++) {
            TransactionOutput output = transaction.outputs().get(index);
            outputs.put(new OutPoint(transaction.txid(), index), new Output(output.amountSat(), output.scriptPubkey()));
        }
        return outputs;
    }

    /** The sum of a transaction's outputs over just this amount that a node has taken. */
    public long spentSat(TestNode node, ChainTransaction transaction, long amountSat) {
        return spentSat(node, transaction, output -> output.amountSat() == amountSat);
    }

    long spentSat(TestNode node, ChainTransaction transaction, Predicate<TransactionOutput> which) {
        Set<OutPoint> outputs = new HashSet<>(outputs(transaction).keySet());
        outputs.removeIf(output -> !which.test(transaction.outputs().get(output.index())));
        return spends(outputs).entrySet().stream()
                .filter(spend -> isMadeBy(spend.getValue().transaction().txid(), node))
                .mapToLong(spend -> paidSat(spend.getKey())).sum();
    }

    /** The fees of the transactions that a node has made and that do not spend a funding output. */
    public long feesSat(TestNode node) {
        long sum = 0;
        for (Mined mined : chain) {
            boolean commitment = mined.transaction().inputs().stream()
                    .anyMatch(input -> isFunding(input.outPoint()));
            if (makers.get(mined.transaction().txid()) == node && !commitment) {
                sum += feeSat(mined.transaction());
            }
        }
        return sum;
    }

    public long feeSat(ChainTransaction transaction) {
        return transaction.inputs().stream().mapToLong(input -> paidSat(input.outPoint())).sum()
                - transaction.outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
    }

    /** What a transaction spends that is not a coin of this node's wallet. */
    public long takenSat(TestNode node, ChainTransaction transaction) {
        return transaction.inputs().stream().map(input -> known.get(input.outPoint()))
                .filter(output -> !output.script().equals(node.coinScript())).mapToLong(Output::amountSat).sum();
    }

    /** A transaction with which the owner of a coin gives it away. */
    public Bytes spending(FeeInput coin, TestNode owner) {
        Bytes unsigned = CoinSpend.unsigned(coin.outPoint(), List.of(CoinSpend.toStranger(coin.amountSat() - 5_000)));
        return TestChain.signCoins(unsigned, owner.key, this::paidSat);
    }
}
