package lnhub.protocol.sweep;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.claims.FeeInput;

/**
 * What a wallet's UTXOs can pay for claims. The promise's margin covers the fees of spending those of
 * {@link SweepPromise#LEAST_UTXO_SAT} or more, and of one smaller one, which is usually change. Any other counts after
 * its own fee, and only so many as one transaction takes.
 */
public final class UtxoWorth {
    /** The most UTXOs that a claim spends. More would make a transaction that is hard to relay. */
    public static final int MAX_INPUTS = 100;
    /** What the child of a zero-fee commitment has room for in its 1,000 vB (BIP 431). */
    public static final int MAX_TRUC_INPUTS = 12;

    private final List<FeeInput> large;
    private final List<FeeInput> small;

    public UtxoWorth(Collection<FeeInput> utxos) {
        this(utxos, MAX_INPUTS);
    }

    public UtxoWorth(Collection<FeeInput> utxos, int maxInputs) {
        List<FeeInput> sorted = utxos.stream()
                .sorted(Comparator.comparingLong(FeeInput::amountSat).thenComparing(FeeInput::outPoint).reversed())
                .toList();
        large = sorted.stream().filter(utxo -> !isSmall(utxo.amountSat())).toList();
        small = sorted.stream().skip(large.size()).limit(maxInputs).toList();
    }

    public static boolean isSmall(long amountSat) {
        return amountSat < SweepPromise.LEAST_UTXO_SAT;
    }

    /** Those that count at some feerate, the largest first. */
    public List<FeeInput> counted() {
        return Stream.concat(large.stream(), small.stream()).toList();
    }

    /** Of them all. */
    public long sat(long feeratePerKw) {
        return counted().stream().mapToLong(utxo -> sat(utxo, feeratePerKw)).sum();
    }

    /** Of one of {@link #counted}. */
    public long sat(FeeInput utxo, long feeratePerKw) {
        long netSat = Math.max(0, utxo.amountSat() - Math.ceilDiv(utxo.weight() * feeratePerKw, 1000));
        return !isSmall(utxo.amountSat()) || netSat > 0 && utxo.equals(small.getFirst()) ? utxo.amountSat() : netSat;
    }

    /** What they count for the reserve, which is for the promise's full feerate. */
    public long reserveSat() {
        return sat(SweepPromise.FEERATE_PER_KW);
    }

    /** The highest feerate up to which they keep the promise. See {@link SweepPromise#feeratePerKw}. */
    public long promisedPerKw(int channels, int slots) {
        long low = 0;
        long high = SweepPromise.FEERATE_PER_KW;
        while (low < high) {
            long middle = (low + high + 1) / 2;
            if (SweepPromise.feeratePerKw(sat(middle), channels, slots) >= middle) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }
}
