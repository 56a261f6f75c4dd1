package lnhub.protocol.sweep;

import java.util.Optional;
import lnhub.protocol.transactions.OutPoint;

/**
 * An output that a channel wants taken.
 *
 * @param group outputs of one channel may share a transaction if this is equal
 * @param valueSat what taking it saves
 * @param budgetSat the most that it may cost
 * @param inputSat what it adds to the funds of its transaction: nothing for an HTLC on our own commitment, whose
 *     amount the peer's signature sends on to a second output
 * @param weight that it adds to its transaction
 * @param fromHeight the first block that may contain it
 * @param deadline the first block that is too late, or {@link #NO_DEADLINE}
 * @param parent for an anchor, the commitment that it pays for
 */
public record SweepRequest(OutPoint output, int group, long valueSat, long budgetSat, long inputSat, int weight,
        int fromHeight, int deadline, Optional<Parent> parent) {
    public static final int NO_DEADLINE = Integer.MAX_VALUE;
    /** The group of the anchor on the commitment that the channel publishes. */
    public static final int PUBLISHED_ANCHOR = 0;
    /** The group of the anchor on a commitment of the peer's that was seen in the mempool. */
    public static final int SEEN_ANCHOR = 1;
    /** The first of the groups of anchors on commitments that spend an unconfirmed splice. */
    public static final int SPLICE_ANCHOR = 2;

    /**
     * An unconfirmed commitment.
     *
     * @param feeSat that it pays itself
     * @param waited how many blocks have passed over it
     * @param htlcWeight of the HTLC transactions that the wallet must pay for once it is confirmed
     * @param bumpPerKw what the operator wants it to pay, or 0
     * @param bumpBudgetSat what the operator allows for that
     */
    public record Parent(int weight, long feeSat, int waited, long htlcWeight, int bumpPerKw, long bumpBudgetSat) {
        static final Parent NONE = new Parent(0, 0, 0, 0, 0, 0);

        /** A commitment's fee was rounded down. */
        long feeratePerKw() {
            return weight == 0 ? 0 : (feeSat + 1) * 1000 / weight;
        }
    }

    public boolean hasDeadline() {
        return deadline != NO_DEADLINE;
    }

    /** @param kind {@link #PUBLISHED_ANCHOR} or {@link #SEEN_ANCHOR} */
    boolean isAnchor(int kind) {
        return parent.isPresent() && group == kind;
    }

    /** With that of its commitment. */
    long packageWeight() {
        return weight + parent.orElse(Parent.NONE).weight();
    }
}
