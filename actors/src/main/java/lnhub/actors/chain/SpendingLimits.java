package lnhub.actors.chain;

import java.util.List;
import java.util.function.IntPredicate;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.sweep.UtxoWorth;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.units.Bytes;

/** What holds for every transaction that the operator has the wallet pay, whoever selects its UTXOs. */
public final class SpendingLimits {
    /** The most UTXOs that are selected for one transaction. */
    public static final int MAX_INPUTS = 500;
    /** Outpoint, empty script, sequence; then a 72-byte signature (low s, with its hash type) and the key. */
    public static final long P2WPKH_WEIGHT = 4 * 41 + 2 + 72 + 1 + 33;
    /** Spent by its key, with SIGHASH_DEFAULT (BIP 341). */
    private static final long TAPROOT_WEIGHT = 4 * 41 + 1 + 1 + 64;
    /** A wallet of bitcoind's may have these two. */
    private static final long NESTED_P2WPKH_WEIGHT = P2WPKH_WEIGHT + 4 * 23;
    private static final long P2PKH_WEIGHT = 4 * (41 + 1 + 72 + 1 + 33) + 1;
    private static final int P2SH_LENGTH = 23;
    private static final int P2PKH_LENGTH = 25;
    private static final int PER_KW_IN_PER_VBYTE = 250;
    private static final String CONSOLIDATE = "merge the small ones with \"hub wallet consolidate\" while fees are low";

    private SpendingLimits() {
    }

    /** Of the input that spends a script of the wallet. */
    public static long inputWeight(Bytes script) {
        return switch (script.length()) {
            case P2SH_LENGTH -> NESTED_P2WPKH_WEIGHT;
            case P2PKH_LENGTH -> P2PKH_WEIGHT;
            default -> Taproot.isScript(script) ? TAPROOT_WEIGHT : P2WPKH_WEIGHT;
        };
    }

    public static String tooManyInputs() {
        return "the payment needs more than " + MAX_INPUTS + " UTXOs, the limit on inputs of one transaction: pay less"
                + " at a time, or " + CONSOLIDATE;
    }

    /**
     * For a payment that the reserve has kept from being made.
     *
     * @throws IllegalArgumentException if the wallet is above its reserve by its balance, and below by what claims can
     *     use of it
     */
    public static void requireUsableReserve(List<FeeInput> utxos, long reserveSat) {
        long sumSat = utxos.stream().mapToLong(FeeInput::amountSat).sum();
        long worthSat = new UtxoWorth(utxos).reserveSat();
        if (worthSat < reserveSat && reserveSat < sumSat) {
            throw new IllegalArgumentException("of the wallet's " + sumSat + " sat only " + worthSat + " count for the"
                    + " fee reserve of " + reserveSat + " sat: UTXOs below " + SweepPromise.LEAST_UTXO_SAT + " sat"
                    + " count after their own fee, and the limit on inputs of a claim is " + UtxoWorth.MAX_INPUTS
                    + "; " + CONSOLIDATE);
        }
    }

    /**
     * For a fee that is as much as its transaction moves, or more.
     *
     * @param wouldDo whether the same request would be paid at a lower feerate, in sat per 1000 weight units
     */
    public static String feeTakesAll(int feeratePerKw, IntPredicate wouldDo) {
        int low = 0;
        int high = feeratePerKw / PER_KW_IN_PER_VBYTE;
        while (low < high) {
            int middle = (low + high + 1) / 2;
            if (wouldDo.test(Math.max(FeeRates.FLOOR_PER_KW, middle * PER_KW_IN_PER_VBYTE))) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return "at " + feeratePerKw / PER_KW_IN_PER_VBYTE + " sat/vB the fee would be at least as much as the"
                + " transaction moves: " + highest((long) low * PER_KW_IN_PER_VBYTE);
    }

    /** The end of a refusal. */
    public static String highest(long feeratePerKw) {
        return feeratePerKw < PER_KW_IN_PER_VBYTE ? "no feerate would do"
                : "the highest feerate that would do is " + feeratePerKw / PER_KW_IN_PER_VBYTE + " sat/vB";
    }
}
