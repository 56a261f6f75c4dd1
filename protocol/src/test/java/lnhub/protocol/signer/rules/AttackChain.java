package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.Op;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;

/** A chain whose miner helps the attacker: it takes any transaction whose scripts and locks hold, at any fee. */
final class AttackChain {
    static final Bytes ANYONE = Bytes.fromHex("51");
    /** The attacker's address. */
    static final Bytes FOREIGN = Op.p2wsh(ANYONE);
    /** Another, without segwit: OP_DROP OP_1. Whatever its scriptSig pushes changes the txid. */
    static final Bytes FOREIGN_LEGACY = Bytes.fromHex("7551");

    final Map<OutPoint, TransactionOutput> unspent = new LinkedHashMap<>();
    /** Those that have transactions. */
    final NavigableMap<Integer, List<ChainTransaction>> blocks = new TreeMap<>();
    int height = 1_000;
    private TestChain scripts = new TestChain();
    private int minted;

    AttackChain copy() {
        AttackChain copy = new AttackChain();
        copy.unspent.putAll(unspent);
        blocks.forEach((at, block) -> copy.blocks.put(at, new ArrayList<>(block)));
        copy.height = height;
        copy.scripts = scripts.copy();
        copy.minted = minted;
        return copy;
    }

    /** An output that confirmed long ago. */
    OutPoint mint(long amountSat, Bytes script) {
        OutPoint outPoint = new OutPoint(AttackKeys.hash("coin " + minted++), 0);
        unspent.put(outPoint, new TransactionOutput(amountSat, script));
        scripts.add(outPoint, unspent.get(outPoint), 1);
        return outPoint;
    }

    /** Puts it into the next block, if it is valid there. */
    Optional<ChainTransaction> confirm(Bytes signed) {
        ChainTransaction transaction = ChainTransaction.parse(signed);
        List<OutPoint> inputs = SpendingRules.inputs(transaction.unsigned());
        if (!unspent.keySet().containsAll(inputs) || Set.copyOf(inputs).size() < inputs.size()) {
            return Optional.empty();
        }
        try {
            scripts.confirm(signed, height + 1);
        } catch (RuntimeException invalid) {
            return Optional.empty();
        }
        inputs.forEach(unspent::remove);
        for (int index = 0; index < transaction.outputs().size(); index++) {
            unspent.put(transaction.outPoint(index), transaction.outputs().get(index));
        }
        blocks.computeIfAbsent(height + 1, _ -> new ArrayList<>()).add(transaction);
        return Optional.of(transaction);
    }

    Stream<ChainTransaction> transactions() {
        return blocks.values().stream().flatMap(List::stream);
    }

    static UnsignedTransaction transaction(List<OutPoint> inputs, TransactionOutput... outputs) {
        return new UnsignedTransaction(UnsignedTransaction.DEFAULT_VERSION,
                inputs.stream().map(input -> new UnsignedTransaction.Input(input, Claim.REPLACEABLE)).toList(),
                withoutDust(Stream.of(outputs)), 0);
    }

    static List<TransactionOutput> withoutDust(Stream<TransactionOutput> outputs) {
        return outputs.filter(output -> output.amountSat() >= ShutdownScript.dustThresholdSat(output.scriptPubkey()))
                .toList();
    }
}
