package lnhub.protocol.channel;

import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;

/**
 * What a transaction offers at once where the next block may have its outputs taken from us for good. A penalty races
 * in its last blocks already.
 *
 * @param coins of the wallet among its inputs
 */
record Race(ClaimBatch batch, int coins, Bytes script, Context context) {
    /** Nobody may be racing: it ventures only so much of the wallet. */
    long firstPerKw() {
        long calm = batch.calmPerKw(coins, script, context);
        long full = FeePolicy.racingPerKw(calm, mostPerKw());
        return full == calm || !batch.needsCoins() ? full : Math.min(full, Math.max(calm, venturedPerKw()));
    }

    /**
     * What a rival pays is not known, but that it was more: the next block would have his. So the offer is doubled each
     * time that the mempool refuses it, whatever else the wallet is kept for. Else 0.
     */
    long againstPerKw(Rivals rivals, PublishedClaim published) {
        return rivals.haveBeaten(published) ? Math.min(2 * published.feeratePerKw(), mostPerKw()) : 0;
    }

    /** Of the highest rate, the part that is raced for. */
    private long mostPerKw() {
        double racedSat = batch.claims().stream().filter(claim -> claim.isRacedFor(context.blockHeight() + 1
                + (claim.kind() == Claim.Kind.PENALTY_DELAYED ? ClaimBatch.LAST_BLOCKS : 0)))
                .mapToLong(Claim::amountSat).sum();
        return (long) (batch.highest(coins, script, context) * (racedSat / Math.max(1, batch.sumSat())));
    }

    /**
     * Half of the wallet is left for other HTLCs, since what is claimed pays for none until its delay is over. An
     * outage does the same to all channels, so it is half of what falls to these HTLCs among all. Right after a start
     * nothing is known of the wallet but the reserve that it should have.
     */
    private long venturedPerKw() {
        long weight = batch.claims().size() * ClaimWeight.ofEach(CommitmentFormat.ANCHORS);
        long partSat = context.feerates().allEndsPerKw(weight) * weight / 1000;
        long sat = partSat > 0 ? partSat : context.policy().claimReserveSat();
        return sat == 0 ? Long.MAX_VALUE : batch.ratePaidWith(sat / 2, Math.max(1, coins));
    }
}
