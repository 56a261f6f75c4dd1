package lnhub.protocol.channel.limits;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** What the wallet pays for when a channel with anchors ends: its commitment, and a claim for each HTLC. */
public final class ClaimWeight {
    /** Of the transaction that pays for a commitment, with a UTXO or two. */
    public static final int CHILD_WEIGHT = 1_100;
    /** Everything of a transaction but its inputs, with one output for the change, at most. */
    static final int FRAME_WEIGHT = 4 * (4 + 3 + 3 + 4 + 43) + 2;
    /** Fees to plan for are higher, and a claim that costs more than half of what it brings is not made. */
    private static final int LEAST_FEERATE_PER_KW = 2_500;
    /** What is left of a coin goes to a P2WPKH output. */
    private static final int CHANGE_WEIGHT = 4 * (8 + 1 + 22);
    /**
     * HTLCs are claimed together only where they expire together, or where their preimages come together. Any payer can
     * see to it that they do not: then each has a coin of its own, and change.
     */
    private static final int ALONE_WEIGHT = FeeInput.P2WPKH_WEIGHT + CHANGE_WEIGHT;

    private ClaimWeight() {
    }

    /**
     * Our commitment is in a block. Outputs are known by their amounts: a balance that is like an HTLC counts as one
     * more until it is taken, and never for one less.
     */
    public static long ofConfirmed(Commitments commitments, ChainFacts facts) {
        long leastMsat = leastMsat(commitments);
        Set<Long> amounts = Stream.<Htlc>concat(commitments.offered().htlcs().stream(),
                        commitments.received().htlcs().stream()).filter(htlc -> htlc.amountMsat() >= leastMsat)
                .map(htlc -> htlc.amountMsat() / 1_000).collect(Collectors.toSet());
        ChainTransaction commitment = ChainTransaction.parse(facts.spend().orElseThrow().transaction());
        Bytes32 txid = commitment.txid();
        long open = IntStream.range(0, commitment.outputs().size())
                .filter(index -> amounts.contains(commitment.outputs().get(index).amountSat())
                        && !facts.isTaken(new OutPoint(txid, index))).count();
        return ofHtlcs(commitments, Math.max(0, count(commitments, leastMsat) - open));
    }

    /** Small ones are not claimed when fees are high, and cost less when they are low; dust has no output at all. */
    private static long leastMsat(Commitments commitments) {
        return Math.max(commitments.params().local().dustLimitSat() * 1_000,
                2L * LEAST_FEERATE_PER_KW * commitments.params().format().htlcTxWeight(false));
    }

    public static long of(Commitments commitments) {
        long htlcs = ofHtlcs(commitments, 0);
        return htlcs == 0 ? 0 : ofCommitment(commitments.params().format()) + htlcs;
    }

    /** @param taken so many of them cost nothing any more */
    private static long ofHtlcs(Commitments commitments, long taken) {
        CommitmentFormat format = commitments.params().format();
        long leastMsat = leastMsat(commitments);
        if (format.htlcPaysFee() || count(commitments, leastMsat) <= taken) {
            return 0;
        }
        // Beside a larger one the small ones are claimed too, and may be first at the wallet.
        return (count(commitments, commitments.params().local().dustLimitSat() * 1_000) - taken) * ofEach(format);
    }

    private static long count(Commitments commitments, long leastMsat) {
        return commitments.offered().htlcs().stream().filter(htlc -> htlc.amountMsat() >= leastMsat).count()
                + commitments.received().htlcs().stream().filter(htlc -> htlc.amountMsat() >= leastMsat).count();
    }

    /**
     * Of the transactions for what we offered, have a preimage of, or may be told one for when the peer likes. Not for
     * what he has only begun to add, or was refused: he can have any number of those.
     */
    public static long ofOwedHtlcs(Commitments commitments) {
        CommitmentFormat format = commitments.params().format();
        long leastMsat = leastMsat(commitments);
        long owed = commitments.offered().htlcs().stream().filter(htlc -> htlc.amountMsat() >= leastMsat).count()
                + commitments.received().htlcs().stream().filter(htlc -> htlc.amountMsat() >= leastMsat
                        && (htlc.preimage().isPresent() || htlc.isUndecided())).count();
        return format.htlcPaysFee() ? 0 : owed * (format.htlcTxWeight(false) + ALONE_WEIGHT);
    }

    static long ofCommitment(CommitmentFormat format) {
        return format.commitmentWeight(0) + CHILD_WEIGHT;
    }

    /** What a peer can add to our commitment with its last words, by filling so many slots. */
    public static long ofSlots(int slots) {
        return (long) slots * CommitmentFormat.HTLC_OUTPUT_WEIGHT;
    }

    /** With what it adds to the commitment. */
    static long ofEach(CommitmentFormat format) {
        return format.htlcTxWeight(false) + ALONE_WEIGHT + format.commitmentWeight(1) - format.commitmentWeight(0);
    }
}
