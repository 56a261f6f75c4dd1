package lnhub.protocol.channel.candidates;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * One candidate of a splice. Whether the peer has signed our commitment on it shows in {@code Commitments.fundings}.
 *
 * @param funding its output, without signatures
 * @param initiator whether we proposed it
 * @param request the name of the operator's request; zeroes if there is none
 * @param walletInputs the UTXOs of ours that it spends
 * @param firstNumber of the peer's first commitment on it
 * @param transaction dropped once a later candidate is complete
 * @param witnesses of {@code walletInputs}, from {@link Stage#COMMITTED} on
 * @param signed with all witnesses, from {@link Stage#COMPLETE} on; dropped with {@code transaction}
 */
public record SpliceAttempt(Funding funding, Stage stage, boolean initiator, boolean signsFirst, int feeratePerKw,
        long feeSat, Bytes32 request, List<OutPoint> walletInputs, long firstNumber,
        Optional<SharedTransaction> transaction, List<Bytes> witnesses, Optional<Bytes> signed) {

    /** How far we have got. Until SIGNED nobody can publish the transaction, so it may be forgotten. */
    public enum Stage {
        /** Both sides have sent tx_complete. The wallet's signatures and the backup are awaited. */
        NEGOTIATED,
        /** We have sent commitment_signed. */
        COMMITTED,
        /** We have sent tx_signatures. */
        SIGNED,
        /** The peer has too, or a block has the transaction. */
        COMPLETE
    }

    /** All that a backup knows of one. */
    public static SpliceAttempt restored(Funding parent, FundingOutput output) {
        return new SpliceAttempt(parent.splicedTo(output.outPoint(), output.remoteKey(), 0,
                output.capacitySat() - parent.capacitySat()), Stage.COMPLETE, false, false, 0, 0, Bytes32.ZEROES,
                List.of(), 0, Optional.empty(), List.of(), Optional.empty());
    }

    public Bytes32 txid() {
        return funding.txid();
    }

    /** Whether our signature of the funding input has left, so that it may confirm. */
    public boolean isSigned() {
        return stage == Stage.SIGNED || stage == Stage.COMPLETE;
    }

    /** Until our commitment_signed (BOLT 2). A peer that has received it may close the channel if we forget it. */
    public boolean canBeWithdrawn() {
        return stage == Stage.NEGOTIATED;
    }

    public SpliceAttempt committed(List<Bytes> walletWitnesses) {
        return with(Stage.COMMITTED, transaction, walletWitnesses, signed);
    }

    public SpliceAttempt at(Stage next) {
        return with(next, transaction, witnesses, signed);
    }

    public SpliceAttempt completed(Optional<Bytes> raw) {
        return with(Stage.COMPLETE, transaction, witnesses, signed.or(() -> raw));
    }

    SpliceAttempt shown() {
        return with(stage, transaction, List.of(), Optional.empty());
    }

    /** Without what only serves to finish, repeat, replace or publish it. */
    SpliceAttempt superseded() {
        return with(stage, Optional.empty(), List.of(), Optional.empty());
    }

    private SpliceAttempt with(Stage next, Optional<SharedTransaction> unsigned, List<Bytes> ours,
            Optional<Bytes> raw) {
        return new SpliceAttempt(funding, next, initiator, signsFirst, feeratePerKw, feeSat, request, walletInputs,
                firstNumber, unsigned, ours, raw);
    }
}
