package lnhub.protocol.claims;

import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * What claims should pay, by a deadline and a budget: at first the estimate for the time that is left, then more with
 * every block in which they have waited in the mempool, up to the whole budget at the deadline. Time that has passed
 * without them costs nothing: who comes back from an outage finds a mempool that is as calm as any.
 */
public final class FeePolicy {
    /** Blocks before its deadline at which a claim becomes urgent (BOLT 5, "Revoked Transaction Close Handling"). */
    public static final int SECURITY_DELAY = 18;
    /** What has no deadline should confirm within a day. */
    public static final int RELAXED_TARGET = 144;
    /** 10,000 satoshi per virtual byte: no block was ever nearly so dear, whatever hangs on it. */
    public static final long HIGHEST_PER_KW = 2_500_000;
    /** 10 satoshi per virtual byte: from here on fees are low enough for whatever can pay them. */
    public static final long LOW_PER_KW = 2_500;
    /** Of the budget, what can wait pays one part in so many. */
    private static final long PATIENT_SHARE = 10;
    /** A claim that has waited for so many blocks pays more, without a deadline up to {@link #highestPerKw}. */
    public static final int PATIENCE = 6;
    /** The commitment, the claim, and as much again for an outage or estimates that are wrong. */
    private static final int RACES = 3;

    private FeePolicy() {
    }

    /**
     * Blocks that each transaction may take which brings an expired HTLC of ours back, so that it is in a block some
     * time before the HTLC upstream expires (BOLT 2, "cltv_expiry_delta Selection").
     */
    public static int raceBlocks(int cltvExpiryDelta) {
        return Math.clamp((cltvExpiryDelta - PATIENCE) / RACES, PATIENCE, SECURITY_DELAY);
    }

    /** Blocks until claims taken together must be confirmed; {@link #RELAXED_TARGET} without a deadline, 0 at it. */
    public static int blocksLeft(List<Claim> claims, long nextHeight) {
        long left = RELAXED_TARGET;
        for (Claim claim : claims) {
            left = Math.min(left, deadline(claim) - nextHeight);
        }
        return (int) Math.max(0, left);
    }

    /**
     * Where it is a race from the first block on that may have it, the time that it may take is ours to choose. A
     * cheater's transaction may be in the block of his commitment, and then takes part from the start.
     */
    private static long deadline(Claim claim) {
        return isRace(claim) ? claim.fromHeight() + claim.urgency().raceBlocks() : claim.deadline();
    }

    /**
     * Within how many blocks a claim is to confirm for the sake of the HTLC upstream. Where the commitment has come
     * into a block long after the expiry of ours, that one may be about to expire too: there is no time to wait for a
     * cheap block. Before that haste would spend on a few HTLCs the coins that pay for all.
     *
     * @param blocksLeft until the deadline that was chosen for its race: the time upstream runs out with them
     */
    public static int upstreamWithin(Claim claim, int blocksLeft) {
        return claim.lockTime() > 0 && isRace(claim)
                ? (int) Math.max(1, backBy(claim) - (deadline(claim) - blocksLeft)) : RELAXED_TARGET;
    }

    /** Whether it takes back an HTLC of ours that expired so long ago that the one upstream soon will. */
    public static boolean shouldBeBack(Claim claim, int nextHeight) {
        return claim.lockTime() > 0 && isRace(claim) && backBy(claim) <= nextHeight;
    }

    private static long backBy(Claim claim) {
        return claim.lockTime() + (long) RACES * claim.urgency().raceBlocks();
    }

    static boolean isRace(Claim claim) {
        return claim.deadline() <= claim.fromHeight() + (isPenalty(claim) ? 1 : 0);
    }

    private static boolean isPenalty(Claim claim) {
        return claim.kind() == Claim.Kind.PENALTY_DELAYED || claim.kind() == Claim.Kind.PENALTY_HTLC;
    }

    /**
     * For a first transaction.
     *
     * @param blocksLeft until the deadline
     * @param estimate the fee rate that confirms within so many blocks
     * @param highest what the budget allows
     * @return satoshi per 1,000 weight units, at most {@code highest}
     */
    public static long feeratePerKw(int blocksLeft, IntUnaryOperator estimate, long highest) {
        return Math.min(estimate.applyAsInt(Math.max(1, Math.min(blocksLeft, RELAXED_TARGET))), highest);
    }

    /**
     * What is worth keeping a coin for: it confirms in time, or within a day where there is no hurry. What only a day
     * brings into a block would keep the coin from what is due before. Each horizon is estimated by itself, and a later
     * block may be held for dearer than an earlier one.
     */
    public static long leastPerKw(int blocksLeft, IntUnaryOperator estimate) {
        return Math.min(estimate.applyAsInt(Math.clamp(blocksLeft, SECURITY_DELAY, RELAXED_TARGET)),
                feeratePerKw(blocksLeft, estimate, HIGHEST_PER_KW));
    }

    /** What an output must be worth taking at. A day may be held for dearer than the next block. */
    public static long lowestPerKw(IntUnaryOperator estimate) {
        return Math.min(estimate.applyAsInt(RELAXED_TARGET), estimate.applyAsInt(1));
    }

    /**
     * The most that claims may pay. What has no deadline can wait: it never pays more than what confirms in the next
     * block, nor, unless fees are low anyway, more than a part of its budget; fees that are higher will fall. Waiting
     * is counted in blocks, and many may pass in which our transaction was not even known: a node that comes back hears
     * of all that it missed at once.
     *
     * @param blocksLeft until the deadline
     * @param estimate the fee rate that confirms within so many blocks
     * @param budgetPerKw what the budget allows
     * @return satoshi per 1,000 weight units
     */
    public static long highestPerKw(int blocksLeft, IntUnaryOperator estimate, long budgetPerKw) {
        return blocksLeft < RELAXED_TARGET ? budgetPerKw : Math.min(
                Math.min(budgetPerKw, Math.max(budgetPerKw / PATIENT_SHARE, LOW_PER_KW)), estimate.applyAsInt(1));
    }

    /** For a first transaction where the next block may be the last chance: half-way to the highest, in factors. */
    public static long racingPerKw(long feeratePerKw, long highest) {
        return Math.max(feeratePerKw, (long) Math.sqrt((double) feeratePerKw * highest));
    }

    /**
     * For a transaction that has waited in the mempool at this rate. Far from the deadline it grows by a quarter now
     * and then; in the last blocks by the same factor with each, so that the last block before the deadline is offered
     * the highest. Where somebody else could have taken the outputs already and has not, there is time for some steps
     * too.
     */
    public static long raisedPerKw(long feeratePerKw, int blocksWaited, int blocksLeft, long highest) {
        if (blocksWaited == 0 || feeratePerKw == 0 || feeratePerKw >= highest) {
            return Math.min(feeratePerKw, highest);
        }
        if (blocksLeft >= SECURITY_DELAY) {
            return Math.min(blocksWaited >= PATIENCE ? feeratePerKw + feeratePerKw / 4 : feeratePerKw, highest);
        }
        int steps = blocksLeft == 0 ? PATIENCE : blocksLeft;
        // What has waited before it was urgent has not been late since then.
        int late = blocksLeft == 0 ? blocksWaited : Math.min(blocksWaited, SECURITY_DELAY - blocksLeft);
        double share = (double) late / (steps - 1 + late);
        return Math.min((long) (feeratePerKw * Math.pow((double) highest / feeratePerKw, share)), highest);
    }

    /** The most that claims may pay in fees: all of it where otherwise a cheater gets it, else half, as a rule. */
    public static long budgetSat(List<Claim> claims) {
        long sum = claims.stream().mapToLong(Claim::amountSat).sum();
        return claims.stream().allMatch(FeePolicy::isPenalty) ? sum
                : sum / 2 + claims.stream().mapToLong(claim -> claim.urgency().beyondHalfSat()).sum();
    }

    /**
     * The same, where what can wait pays no more for a race of others than it would alone. Not so beside what nobody
     * else can take yet: that may be unable to outbid the fee of all, and is saved only together with them.
     */
    public static long budgetSat(List<Claim> claims, long nextHeight) {
        List<Claim> due = claims.stream().filter(claim -> claim.deadline() != Claim.NO_DEADLINE).toList();
        if (due.isEmpty() || due.stream().anyMatch(claim -> !claim.isContested(nextHeight))) {
            return budgetSat(claims);
        }
        long dueSat = budgetSat(due);
        return dueSat + (budgetSat(claims) - dueSat) / PATIENT_SHARE;
    }
}
