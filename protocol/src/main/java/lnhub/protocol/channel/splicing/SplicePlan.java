package lnhub.protocol.channel.splicing;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.interactivetx.TxWeights;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;

/** What we contribute to a splice of our own. As its initiator we pay for the funding input and output. */
public final class SplicePlan {
    private SplicePlan() {
    }

    /** What a splice-in pays beyond an ordinary transaction that funds a P2WSH. */
    public static long sharedInputFeeSat(int feeratePerKw) {
        return TxWeights.feeSat(TxWeights.SHARED_INPUT, feeratePerKw);
    }

    /**
     * A splice-in as the wallet has funded it, with the fee that peers expect: they may count its inputs heavier than
     * the wallet does. One that replaces a candidate with other UTXOs also pays more in all (BIP 125, rules 3 and 4).
     */
    public static Contribution in(Funded funded, Contribution wallets, int feeratePerKw) {
        long inputSat = wallets.inputs().stream()
                .mapToLong(input -> ChainTransaction.parse(input.prevTx()).outputs().get(input.index()).amountSat())
                .sum();
        long weight = weight(wallets.inputs(), wallets.outputs());
        long feeSat = Math.max(TxWeights.feeSat(weight, feeratePerKw), funded.splices().unlocked()
                .map(splice -> splice.latest().feeSat() + TxWeights.feeSat(weight, SpliceRules.INCREMENT_PER_KW))
                .orElse(0L));
        long leftSat = inputSat - wallets.outputs().stream().mapToLong(TransactionOutput::amountSat).sum() - feeSat;
        return leftSat >= wallets.sat() ? wallets
                : fromChange(funded, new Contribution(leftSat, wallets.inputs(), wallets.outputs()), wallets.sat());
    }

    /** The output gets its whole amount, and the channel pays the fee. */
    public static Contribution out(TransactionOutput payment, int feeratePerKw) {
        return paying(List.of(), 0, List.of(payment), feeratePerKw);
    }

    /**
     * Our latest candidate at a higher feerate. A splice-in pays the difference from its change as long as that stays
     * above dust, and else from what goes into the channel.
     *
     * @param inputs the wallet's inputs of that candidate; none if one of them was spent otherwise: then nothing is
     *     left of the splice but its fee, and the channel can be closed or spliced again once that is locked
     */
    public static Contribution replacing(Funded funded, List<Contribution.WalletInput> inputs, int feeratePerKw) {
        SpliceAttempt latest = funded.splices().attempts().getLast();
        SharedTransaction previous = latest.transaction().orElseThrow();
        List<TransactionOutput> outputs = previous.outputsOf(Owner.LOCAL);
        if (latest.walletInputs().isEmpty()) {
            return paying(List.of(), 0, outputs, feeratePerKw);
        }
        if (inputs.isEmpty()) {
            // BOLT 2 wants a replacement to pay no less in all.
            return new Contribution(Math.min(-latest.feeSat(), paying(inputs, 0, List.of(), feeratePerKw).sat()),
                    inputs, List.of());
        }
        Contribution dearer = paying(inputs, previous.inputSat(Owner.LOCAL), outputs, feeratePerKw);
        long beforeSat = latest.funding().splicedSat().localSat() - funded.funding().splicedSat().localSat();
        return fromChange(funded, dearer, beforeSat);
    }

    /** Raises what goes into the channel to that amount, if the change has the difference and stays above dust. */
    private static Contribution fromChange(Funded funded, Contribution less, long amountSat) {
        return less.outputs().stream().findFirst()
                .map(change -> new TransactionOutput(change.amountSat() - (amountSat - less.sat()),
                        change.scriptPubkey()))
                .filter(change -> change.amountSat() >= funded.params().local().dustLimitSat())
                .map(change -> new Contribution(amountSat, less.inputs(),
                        Stream.concat(Stream.of(change), less.outputs().stream().skip(1)).toList())).orElse(less);
    }

    private static Contribution paying(List<Contribution.WalletInput> inputs, long inputSat,
            List<TransactionOutput> outputs, int feeratePerKw) {
        return new Contribution(inputSat - outputs.stream().mapToLong(TransactionOutput::amountSat).sum()
                - TxWeights.feeSat(weight(inputs, outputs), feeratePerKw), inputs, outputs);
    }

    private static long weight(List<Contribution.WalletInput> inputs, List<TransactionOutput> outputs) {
        return TxWeights.COMMON_FIELDS + TxWeights.SHARED_INPUT + TxWeights.SHARED_OUTPUT
                + (long) TxWeights.walletInput() * inputs.size()
                + outputs.stream().mapToInt(output -> UnsignedTransaction.outputWeight(output.scriptPubkey())).sum();
    }
}
