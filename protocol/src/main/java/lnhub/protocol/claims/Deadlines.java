package lnhub.protocol.claims;

import java.util.List;

/**
 * What one transaction saves, and by when. Its fee rises towards each deadline, but leaps only as far as what is lost
 * then pays for: else whoever can make a small HTLC due has half of all the others spent on one block.
 */
public record Deadlines(List<Due> all) {
    /** A rate that a block has passed over may always be multiplied by this. */
    private static final int STEP = 2;

    /** @param chosen whether the deadline is of our own making, so that nothing changes with its last block */
    public record Due(int blocksLeft, long amountSat, boolean chosen) {
    }

    public Deadlines {
        all = List.copyOf(all);
    }

    public static Deadlines of(List<Claim> claims, long nextHeight) {
        return new Deadlines(claims.stream().map(claim -> new Due(FeePolicy.blocksLeft(List.of(claim), nextHeight),
                claim.amountSat(), FeePolicy.isRace(claim))).toList());
    }

    /**
     * For a transaction that has waited in the mempool: the most that any deadline asks for. Steps that it has missed,
     * for want of coins or of a budget, are not taken at once: blocks have passed over none of them.
     *
     * @param feeratePerKw from which its steps are counted
     * @param refusedPerKw the highest rate that it has waited with
     * @param highest what the budget of all allows
     */
    public long raisedPerKw(long feeratePerKw, long refusedPerKw, int blocksWaited, long highest) {
        double allSat = Math.max(1, all.stream().mapToLong(Due::amountSat).sum());
        return all.stream().mapToInt(Due::blocksLeft).distinct().mapToLong(blocksLeft -> Math.min(
                        FeePolicy.raisedPerKw(feeratePerKw, blocksWaited, blocksLeft, highest),
                        Math.max(STEP * refusedPerKw, Math.min((long) (highest * (lostSat(blocksLeft) / allSat)),
                                FeePolicy.raisedPerKw(refusedPerKw, 1, blocksLeft, highest)))))
                .max().orElseThrow();
    }

    /** What is urgent, and lost unless it is in a block by its deadline. */
    public long dueSat() {
        return lostSat(FeePolicy.SECURITY_DELAY);
    }

    /** What is overdue rises in steps of its own, and is no reason to leap for something else. */
    private long lostSat(int blocksLeft) {
        return all.stream().filter(due -> blocksLeft == 0 ? due.blocksLeft == 0
                : !due.chosen && due.blocksLeft > 0 && due.blocksLeft <= blocksLeft).mapToLong(Due::amountSat).sum();
    }
}
