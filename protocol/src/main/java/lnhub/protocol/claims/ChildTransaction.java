package lnhub.protocol.claims;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;

/**
 * A transaction that spends what an unconfirmed one pays to the wallet, back to the same script, and pays for both.
 * Made again with the same numbers it is the same one.
 */
public final class ChildTransaction {
    private static final int MOST_SHARE = 20;
    /** With a witness of one 64-byte signature. */
    private static final int TAPROOT_WEIGHT = Claim.INPUT_WEIGHT + 1 + 1 + 64;

    private ChildTransaction() {
    }

    /**
     * Without its witness, which is the wallet's. Empty when the parent pays enough by itself, pays the script nothing,
     * or would cost more than a twentieth of that: it is worth no more to have it sooner.
     *
     * @param script a P2WPKH of the wallet
     */
    public static Optional<Bytes> of(
            ChainTransaction parent, ClaimRequest.Unconfirmed unconfirmed, Bytes script, long feeratePerKw) {
        int index = index(parent, script);
        return index < 0 ? Optional.empty() : of(parent, index, unconfirmed, feeratePerKw,
                parent.outputs().get(index).amountSat() / MOST_SHARE);
    }

    /** The same for who is in a hurry: where the rate costs more than the budget, that is paid. */
    public static Optional<Bytes> hasty(ChainTransaction parent, ClaimRequest.Unconfirmed unconfirmed, Bytes script,
            long feeratePerKw, long budgetSat) {
        int index = index(parent, script);
        if (index < 0) {
            return Optional.empty();
        }
        return of(parent, index, unconfirmed,
                Math.min(feeratePerKw, highestPerKw(parent.outputs().get(index), unconfirmed, budgetSat)), budgetSat);
    }

    /** The feerate of both that a child of this output reaches within its budget. */
    public static long highestPerKw(TransactionOutput output, ClaimRequest.Unconfirmed unconfirmed, long budgetSat) {
        long mostSat = Math.min(budgetSat, output.amountSat() - ShutdownScript.dustThresholdSat(output.scriptPubkey()));
        return (mostSat + unconfirmed.feeSat()) * 1000 / (unconfirmed.weight() + weight(1, output.scriptPubkey()));
    }

    /** Of the largest output to the script, or -1: a peer can have a crumb of its own paid there too. */
    private static int index(ChainTransaction parent, Bytes script) {
        return parent.outputs().stream().filter(output -> output.scriptPubkey().equals(script))
                .max(Comparator.comparingLong(TransactionOutput::amountSat))
                .map(parent.outputs()::indexOf).orElse(-1);
    }

    private static long weight(int inputs, Bytes script) {
        return UnsignedTransaction.overheadWeight(inputs, 1)
                + inputs * (Taproot.isScript(script) ? TAPROOT_WEIGHT : FeeInput.P2WPKH_WEIGHT)
                + UnsignedTransaction.outputWeight(script);
    }

    /** The same for a certain output, which is to a P2WPKH of the wallet, and a fee of at most {@code mostSat}. */
    public static Optional<Bytes> of(ChainTransaction parent, int index, ClaimRequest.Unconfirmed unconfirmed,
            long feeratePerKw, long mostSat) {
        return of(parent, List.of(index), unconfirmed, feeratePerKw, mostSat);
    }

    /** The same out of as few of these outputs as can pay, taken in their order, to the script of the first. */
    public static Optional<Bytes> of(ChainTransaction parent, List<Integer> indexes,
            ClaimRequest.Unconfirmed unconfirmed, long feeratePerKw, long mostSat) {
        if (unconfirmed.feeSat() * 1000 >= feeratePerKw * unconfirmed.weight()) {
            return Optional.empty();
        }
        Bytes script = parent.outputs().get(indexes.getFirst()).scriptPubkey();
        List<UnsignedTransaction.Input> inputs = new ArrayList<>();
        long amountSat = 0;
        for (int index : indexes) {
            inputs.add(new UnsignedTransaction.Input(parent.outPoint(index), Claim.REPLACEABLE));
            amountSat += parent.outputs().get(index).amountSat();
            long weight = weight(inputs.size(), script);
            long feeSat = Math.max(feeratePerKw * (unconfirmed.weight() + weight) / 1000 - unconfirmed.feeSat(),
                    ClaimTransaction.INCREMENTAL_FEERATE_PER_KW * weight / 1000 + 1);
            long restSat = amountSat - feeSat;
            if (feeSat <= mostSat && restSat >= ShutdownScript.dustThresholdSat(script)) {
                return Optional.of(new UnsignedTransaction(UnsignedTransaction.DEFAULT_VERSION, inputs,
                        List.of(new TransactionOutput(restSat, script)), 0).encode());
            }
        }
        return Optional.empty();
    }
}
