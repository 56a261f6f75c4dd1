package lnhub.protocol.sweep;

/**
 * What a batch offers for the next block: first the estimate; while blocks pass over it, a feerate that rises to F
 * {@link SweepPromise#LEAD_BLOCKS} before its deadline; then one that rises to its budget. The steps are factors, and
 * none is more than two, so that it overshoots what blocks ask by little.
 *
 * @param promisedPerKw F, or less where the wallet cannot pay that for all its claims
 * @param scarce whether claims wait for UTXOs, so that those which hold one must confirm at once
 */
record FeeSchedule(Estimates estimates, long promisedPerKw, boolean scarce) {
    /** 10,000 sat/vB: no block has asked for nearly as much. */
    static final long HIGHEST_PER_KW = 2_500_000;
    /** Below F, a feerate doubles at least within so many blocks: from 1 sat/vB it gets there in 160. */
    private static final double DOUBLING_BLOCKS = 24;
    /** A penalty stakes a whole balance, so it aims to confirm before an outage of half a day could matter. */
    private static final int PENALTY_MARGIN_BLOCKS = 72;

    /** With a deadline, the estimate for the blocks until F is offered: a short spike passes before that. */
    long estimate(Batch batch) {
        boolean holdsUtxo = batch.channel().needsUtxos();
        if (holdsUtxo && scarce) {
            return estimates.nextBlock();
        }
        if (!batch.hasDeadline()) {
            return holdsUtxo ? estimates.soon() : estimates.day();
        }
        int target = batch.blocksLeft() - SweepPromise.LEAD_BLOCKS - (batch.isPenalty() ? PENALTY_MARGIN_BLOCKS : 0);
        return target > 2 * Estimates.SOON_BLOCKS ? estimates.within(target) : estimates.nextBlock();
    }

    /** A first transaction that cannot pay this is not made: it would spend its whole budget, and confirm too late. */
    long least(Batch batch) {
        return batch.hasDeadline() ? Math.min(estimate(batch), estimates.day()) : estimate(batch);
    }

    /** The feerate for which its least valuable outputs are left out, if it cannot pay that for all. */
    long needed(Batch batch, Batch.Bid last) {
        boolean due = SweepPromise.isDue(batch.deadline(), batch.channel().height() + 1);
        boolean mustNotWait = scarce && batch.channel().needsUtxos() || batch.blocksLeft() <= 0;
        boolean estimateFailed = last.waited() > 0 && last.feeratePerKw() >= estimate(batch);
        return Math.max(estimate(batch), due || mustNotWait && estimateFailed ? promisedPerKw : 0);
    }

    /** @param last see {@link Batch#lastBid} */
    long wanted(Batch batch, Batch.Bid last) {
        // Blocks that have passed over much less than the estimate do not show that it is wrong.
        boolean passedOver = last.waited() > 0 && last.feeratePerKw() >= estimate(batch) * 9 / 10;
        long own = Math.max(needed(batch, last),
                passedOver ? Math.min(raised(batch, last), 2 * last.feeratePerKw()) : last.feeratePerKw());
        // A rival that pays more is raced only for an output that is lost otherwise.
        long outbid = batch.rivalPerKw().filter(_ -> batch.blocksLeft() <= 0 && !batch.isChild())
                .map(rival -> rival * 5 / 4).orElse(0L);
        return Math.min(Math.max(own, outbid), HIGHEST_PER_KW);
    }

    private long raised(Batch batch, Batch.Bid last) {
        long rate = last.feeratePerKw();
        int left = batch.blocksLeft();
        if (rate < promisedPerKw) {
            double share = (double) last.waited() / (last.waited() + Math.max(0, left - SweepPromise.LEAD_BLOCKS));
            return Math.min(promisedPerKw, Math.max(towards(rate, promisedPerKw, share),
                    (long) (rate * Math.pow(2, last.waited() / DOUBLING_BLOCKS))));
        }
        long budgetPerKw = Math.min(batch.sum(SweepRequest::budgetSat) * 1000 / batch.packageWeight(), HIGHEST_PER_KW);
        return left > SweepPromise.LEAD_BLOCKS ? rate
                : left <= 0 ? 2 * rate : Math.max(rate, towards(rate, budgetPerKw, 1.0 / left));
    }

    private static long towards(long from, long to, double share) {
        return Math.round(from * Math.pow((double) to / Math.max(1, from), share));
    }
}
