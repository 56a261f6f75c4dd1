package lnhub.protocol.channel.splicing;

import java.util.List;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.candidates.SpliceAttempt;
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
        long changeSat = previous.outputSat(Owner.LOCAL) - (beforeSat - dearer.sat());
        return outputs.isEmpty() || changeSat < funded.params().local().dustLimitSat() ? dearer : new Contribution(
                beforeSat, inputs, List.of(new TransactionOutput(changeSat, outputs.getFirst().scriptPubkey())));
    }

    private static Contribution paying(List<Contribution.WalletInput> inputs, long inputSat,
            List<TransactionOutput> outputs, int feeratePerKw) {
        long weight = TxWeights.COMMON_FIELDS + TxWeights.SHARED_INPUT + TxWeights.SHARED_OUTPUT
                + (long) TxWeights.walletInput() * inputs.size()
                + outputs.stream().mapToInt(output -> UnsignedTransaction.outputWeight(output.scriptPubkey())).sum();
        return new Contribution(inputSat - outputs.stream().mapToLong(TransactionOutput::amountSat).sum()
                - TxWeights.feeSat(weight, feeratePerKw), inputs, outputs);
    }
}
