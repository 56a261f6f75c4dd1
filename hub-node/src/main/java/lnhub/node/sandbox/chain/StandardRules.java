package lnhub.node.sandbox.chain;

import static lnhub.node.sandbox.chain.RejectedTransaction.because;
import static lnhub.node.sandbox.chain.RejectedTransaction.require;

import fr.acinq.bitcoin.OutPoint;
import fr.acinq.bitcoin.Script;
import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxIn;
import fr.acinq.bitcoin.TxOut;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.node.bitcoind.BitcoinRules;

/**
 * What a mempool with Bitcoin Core 29's default settings relays; see also {@link TrucRules}. Left out: bare multisig,
 * which is refused, and the limits on signature operations and witness stack items.
 */
public final class StandardRules {
    static final int MAX_WEIGHT = 400_000;
    static final int MIN_NON_WITNESS_SIZE = 65;
    static final int MAX_SCRIPT_SIG = 1_650;
    static final int MAX_DATA_SCRIPT = 83;
    /** DEFAULT_MIN_RELAY_TX_FEE and DEFAULT_INCREMENTAL_RELAY_FEE, in satoshi per 1000 virtual bytes. */
    static final long RELAY_SAT_PER_KVB = 1_000;

    private StandardRules() {
    }

    static void check(Transaction tx) {
        require(tx.version >= 1 && tx.version <= TrucRules.VERSION, "version");
        require(tx.weight() <= MAX_WEIGHT, "tx-size");
        require(tx.baseSize() >= MIN_NON_WITNESS_SIZE, "tx-size-small");
        for (TxIn input : tx.txIn) {
            require(input.signatureScript.size() <= MAX_SCRIPT_SIG, "scriptsig-size");
            require(isPushOnly(input), "scriptsig-not-pushonly");
        }
        int dataOutputs = 0;
        for (TxOut output : tx.txOut) {
            byte[] script = output.publicKeyScript.toByteArray();
            if (isData(script)) {
                dataOutputs++;
            } else {
                require(isStandard(script), "scriptpubkey");
            }
        }
        require(dataOutputs <= 1, "multi-op-return");
        require(dust(tx).size() <= 1, "dust");
    }

    /** Ephemeral dust: without a fee no miner has a reason to take the transaction without its child. */
    static void checkDustPaysNoFee(Transaction tx, long feeSat) {
        require(feeSat == 0 || dust(tx).isEmpty(), "dust, tx with dust output must be 0-fee");
    }

    /** Ephemeral dust: whatever pays for such a parent also keeps its dust out of the UTXO set. */
    static void checkDustIsSpent(Transaction tx, List<Transaction> unconfirmedParents) {
        List<OutPoint> spent = tx.txIn.stream().map(input -> input.outPoint).toList();
        require(unconfirmedParents.stream().allMatch(parent -> spent.containsAll(dust(parent))),
                "missing-ephemeral-spends, tx did not spend parent's ephemeral dust");
    }

    private static List<OutPoint> dust(Transaction tx) {
        return IntStream.range(0, tx.txOut.size()).filter(index -> isDust(tx.txOut.get(index)))
                .mapToObj(index -> new OutPoint(tx, index)).toList();
    }

    private static boolean isDust(TxOut output) {
        byte[] script = output.publicKeyScript.toByteArray();
        return !isData(script) && output.amount.toLong() < BitcoinRules.dustLimitSat(script);
    }

    private static boolean isPushOnly(TxIn input) {
        try {
            return Script.isPushOnly(Script.parse(input.signatureScript));
        } catch (RuntimeException notAScript) {
            return false;
        }
    }

    private static boolean isData(byte[] script) {
        if (script.length == 0 || script[0] != 0x6a) {
            return false;
        }
        if (script.length > MAX_DATA_SCRIPT) {
            throw because("scriptpubkey");
        }
        return true;
    }

    private static boolean isStandard(byte[] script) {
        return BitcoinRules.isWitnessProgram(script) || Script.isPay2pkh(script) || Script.isPay2sh(script)
                || isPay2pk(script);
    }

    private static boolean isPay2pk(byte[] script) {
        return (script.length == 35 && script[0] == 33 || script.length == 67 && script[0] == 65)
                && script[script.length - 1] == (byte) 0xac;
    }

    /** The fee at a rate, rounded up. */
    static long feeSat(int virtualSize, long satPerKvb) {
        return Math.ceilDiv(virtualSize * satPerKvb, 1_000L);
    }

    public static int virtualSize(Transaction tx) {
        return (tx.weight() + 3) / 4;
    }
}
