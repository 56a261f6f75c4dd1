package lnhub.actors.rpc;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.UtxoWorth;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/** How far a child can raise the feerate of a commitment, so that the operator is told before anything is paid. */
record CommitmentCpfp(int version, long weight, long feeSat) {
    /** Without its UTXOs: the frame, the anchor, and change in two parts. */
    private static final int CHILD_WEIGHT = 53 + 280 + 2 * 124;
    /** The least change. */
    private static final long DUST_LIMIT_SAT = 294;

    static CommitmentCpfp of(OnChain state, Bytes commitment) {
        ChainTransaction parsed = ChainTransaction.parse(commitment);
        return new CommitmentCpfp(parsed.version(), FeeBumps.weight(commitment),
                state.funded().funding().capacitySat()
                        - parsed.outputs().stream().mapToLong(TransactionOutput::amountSat).sum());
    }

    /** The free ones, and those of the channel's child, which a replacement spends again. */
    static List<FeeInput> utxos(OnChain state, List<FeeInput> free) {
        return Stream.concat(free.stream(), state.claims().stream().flatMap(claim -> claim.coins().stream()))
                .distinct().toList();
    }

    /**
     * What the commitment can bring us: our balance after its fee, and all HTLCs. Empty where that is unknown or dust:
     * who pays for such a one wants the channel ended.
     */
    OptionalLong stakeSat(OnChain state) {
        Commitments commitments = state.funded().commitments();
        long htlcsMsat = commitments.received().htlcs().stream().mapToLong(Htlc::amountMsat).sum();
        long sat = (commitments.localMsat() + htlcsMsat) / 1000 - (commitments.params().funder() ? feeSat : 0);
        return state.lost() || sat < DUST_LIMIT_SAT ? OptionalLong.empty() : OptionalLong.of(sat);
    }

    /** Of the package, with the number of UTXOs that gets furthest. */
    long highestPerKw(List<FeeInput> utxos, long budgetSat) {
        int maxInputs = Math.min(UtxoWorth.MAX_INPUTS,
                (ClaimTransaction.maxWeight(version, true) - CHILD_WEIGHT) / FeeInput.P2WPKH_WEIGHT);
        long highest = feeSat * 1000 / weight;
        long fundsSat = -DUST_LIMIT_SAT;
        long packageWeight = weight + CHILD_WEIGHT;
        for (FeeInput utxo : new UtxoWorth(utxos).counted().stream().limit(maxInputs).toList()) {
            fundsSat += utxo.amountSat();
            packageWeight += utxo.weight();
            highest = Math.max(highest, (feeSat + Math.min(budgetSat, fundsSat)) * 1000 / packageWeight);
        }
        return highest;
    }
}
