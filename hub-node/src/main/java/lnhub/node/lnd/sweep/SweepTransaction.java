package lnhub.node.lnd.sweep;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.OP_PUSHDATA;
import fr.acinq.bitcoin.PrivateKey;
import fr.acinq.bitcoin.Satoshi;
import fr.acinq.bitcoin.Script;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.SigHash;
import fr.acinq.bitcoin.SigVersion;
import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxIn;
import fr.acinq.bitcoin.TxOut;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.node.wallet.SplitChange;
import lnhub.protocol.units.Bytes;

/**
 * One transaction of a sweep: UTXOs of lnd's wallet, and P2WPKH outputs for the hub's.
 *
 * @param outputsSat the amount of each output
 */
record SweepTransaction(List<LndUtxo> inputs, List<Long> outputsSat) {
    /** With a hundred outputs it is below the standard 400,000, and leaves room in the mempool for a CPFP child. */
    private static final int MAX_INPUTS_WEIGHT = 360_000;
    /** Version, locktime, the two counts, and one output; then the segwit marker and flag. */
    private static final int FIXED_WEIGHT = 4 * (4 + 4 + 3 + 1 + 31) + 2;
    private static final long DUST_LIMIT_SAT = 294;
    /** BIP 125. */
    private static final long REPLACEABLE = 0xFFFF_FFFDL;

    static boolean isWorthSpending(LndUtxo utxo, int feeratePerKw) {
        return utxo.amountSat() > feeSat(utxo.type().inputWeight(), feeratePerKw);
    }

    /** The inputs of each transaction, in the same order. */
    static List<List<LndUtxo>> batches(List<LndUtxo> utxos) {
        List<List<LndUtxo>> batches = new ArrayList<>();
        int room = 0;
        for (LndUtxo utxo : utxos) {
            if (room < utxo.type().inputWeight()) {
                batches.add(new ArrayList<>());
                room = MAX_INPUTS_WEIGHT;
            }
            batches.getLast().add(utxo);
            room -= utxo.type().inputWeight();
        }
        return batches;
    }

    /**
     * The wallet splits only its own change into reserve UTXOs, never a deposit: so the sweep does that.
     *
     * @param walletSat the UTXOs that the hub's wallet has
     * @return empty if the fee would leave only dust
     */
    static Optional<SweepTransaction> plan(List<LndUtxo> inputs, int feeratePerKw, List<Long> walletSat,
            long reserveSat) {
        long weight = FIXED_WEIGHT + inputs.stream().mapToLong(utxo -> utxo.type().inputWeight()).sum();
        long amountSat = inputs.stream().mapToLong(LndUtxo::amountSat).sum() - feeSat(weight, feeratePerKw);
        if (amountSat < DUST_LIMIT_SAT) {
            return Optional.empty();
        }
        List<Long> outputsSat = new ArrayList<>(
                SplitChange.parts(amountSat, walletSat.stream().mapToLong(Long::longValue), reserveSat, feeratePerKw));
        outputsSat.add(amountSat - sum(outputsSat) - SplitChange.costSat(outputsSat.size(), feeratePerKw));
        return Optional.of(new SweepTransaction(inputs, outputsSat));
    }

    /** bitcoind counts whole virtual bytes. */
    private static long feeSat(long weight, int feeratePerKw) {
        return Math.ceilDiv(Math.ceilDiv(weight, 4) * 4 * feeratePerKw, 1000);
    }

    private static long sum(List<Long> amountsSat) {
        return amountsSat.stream().mapToLong(Long::longValue).sum();
    }

    /** What arrives. */
    long amountSat() {
        return sum(outputsSat);
    }

    long feeSat() {
        return inputs.stream().mapToLong(LndUtxo::amountSat).sum() - amountSat();
    }

    /** @param scripts one for each output */
    Transaction signed(List<Bytes> scripts) {
        List<TxOut> outputs = IntStream.range(0, outputsSat.size())
                .mapToObj(i -> new TxOut(new Satoshi(outputsSat.get(i)), scripts.get(i).toArray())).toList();
        Transaction unsigned = new Transaction(2,
                inputs.stream().map(utxo -> new TxIn(utxo.outPoint(), REPLACEABLE)).toList(), outputs, 0);
        List<TxOut> spent = inputs.stream().map(LndUtxo::output).toList();
        return unsigned.updateInputs(
                IntStream.range(0, inputs.size()).mapToObj(i -> signedInput(unsigned, i, spent)).toList());
    }

    private TxIn signedInput(Transaction tx, int index, List<TxOut> spent) {
        PrivateKey key = inputs.get(index).signingKey();
        TxIn input = tx.txIn.get(index);
        return switch (inputs.get(index).type()) {
            case P2WPKH -> input.updateWitness(p2wpkhWitness(tx, index, spent.get(index), key));
            case NESTED_P2WPKH -> input.updateWitness(p2wpkhWitness(tx, index, spent.get(index), key))
                    .updateSignatureScript(
                            Script.write(List.of(new OP_PUSHDATA(AddressType.P2WPKH.script(key.publicKey())))));
            case TAPROOT -> input.updateWitness(new ScriptWitness(List.of(
                    tx.signInputTaprootKeyPath(key, index, spent, SigHash.SIGHASH_DEFAULT, null, null, null))));
        };
    }

    /** BIP 143: the script code is the P2PKH script of the key. */
    private static ScriptWitness p2wpkhWitness(Transaction tx, int index, TxOut spent, PrivateKey key) {
        return Script.witnessPay2wpkh(key.publicKey(), new ByteVector(tx.signInput(index,
                Script.pay2pkh(key.publicKey()), SigHash.SIGHASH_ALL, spent.amount, SigVersion.SIGVERSION_WITNESS_V0,
                key)));
    }
}
