package lnhub.protocol.claims;

import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * What one transaction saves, and by when. Fees rise towards each deadline by itself, and only for what is lost then:
 * else whoever can make a small HTLC due has half of all the others spent on haste.
 */
public record Deadlines(List<Due> all) {
    /** What is not due yet adds so many times what the next block costs: estimates may be too low. */
    private static final int NEXT_BLOCKS = 2;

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
     * The most that the deadline so many blocks ahead is worth, with those that follow it closely.
     *
     * @param highest what the budget of all allows
     */
    public long highestPerKw(int blocksLeft, IntUnaryOperator estimate, long highest) {
        long allSat = 0;
        long dueSat = 0;
        for (Due due : all) {
            allSat += due.amountSat;
            dueSat += due.blocksLeft <= blocksLeft + FeePolicy.PATIENCE ? due.amountSat : 0;
        }
        return dueSat == allSat ? highest : Math.min(highest,
                (long) ((double) highest * dueSat / allSat) + (long) NEXT_BLOCKS * estimate.applyAsInt(1));
    }

    /**
     * For a transaction that has waited in the mempool at this rate: the most that any deadline asks for.
     *
     * @param highest what the budget of all allows
     */
    public long raisedPerKw(long feeratePerKw, int blocksWaited, IntUnaryOperator estimate, long highest) {
        long raised = Math.min(feeratePerKw, highest);
        for (Due due : all.stream().map(due -> new Due(due.blocksLeft, 0, due.chosen)).distinct().toList()) {
            long most = highestPerKw(due.blocksLeft, estimate, highest);
            long step = FeePolicy.raisedPerKw(feeratePerKw, blocksWaited, due.blocksLeft, most);
            boolean mayLeap = !due.chosen || due.blocksLeft == 0 || due.blocksLeft >= FeePolicy.PATIENCE;
            raised = Math.max(raised, mayLeap ? step : Math.min(step, evenStep(feeratePerKw, blocksWaited,
                    Math.min(feeratePerKw, estimate.applyAsInt(FeePolicy.SECURITY_DELAY)), most)));
        }
        return raised;
    }

    /** Who begins just before a deadline of his own takes as many steps as one who begins just after it. */
    private static long evenStep(long feeratePerKw, int blocksWaited, long firstPerKw, long most) {
        double way = Math.max(1, (double) most / Math.max(1, firstPerKw));
        return (long) (feeratePerKw * Math.pow(way, (double) blocksWaited / FeePolicy.PATIENCE));
    }
}
