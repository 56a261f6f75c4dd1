package lnhub.protocol.channel;

import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FeePolicy;

/**
 * Half of an HTLC is what may be spent on steps above the estimate, and on fees that may fall. When they have not
 * fallen, and the peer is about to get all of it, it pays what the next block costs as long as something is left. Only
 * out of a wallet that has plenty: elsewhere the same coins save more with HTLCs that are worth more.
 */
final class LastChance {
    /** Of an HTLC one part in so many must be left. */
    private static final int LEFT_SHARE = 10;
    /** And so much at least: the output of a second stage has to be taken too, once fees are low. */
    private static final long LEFT_SAT = 2_000;
    /** So many times the wallet must have what the ends of all channels cost: fees may rise, and HTLCs come. */
    private static final int PLENTY = 2;
    /** A fee that is half of an HTLC may take more than one coin. */
    private static final int COINS = 3;

    private final OnChain state;
    private final Context context;
    private final long nextPerKw;
    private final boolean hasPlenty;

    LastChance(OnChain state, Context context) {
        this.state = state;
        this.context = context;
        this.nextPerKw = ClaimBatch.leastStep(context.feerateWithin().applyAsInt(1));
        long weight = ClaimWeight.of(state);
        // On the peer's commitment claims pay for themselves.
        this.hasPlenty = weight == 0 ? state.spend().isPresent()
                : context.feerates().allEndsPerKw(weight) >= PLENTY * nextPerKw;
    }

    Claim.Urgency urgency(Claim claim, Htlc htlc) {
        int coinWeight = claim.secondStage().isPresent() ? COINS * ClaimBatch.COIN_WEIGHT : 0;
        long costSat = (ClaimBatch.FRAME_WEIGHT + coinWeight + claim.weight()) * nextPerKw / 1000;
        long mostSat = hasCome(htlc, FeePolicy.PATIENCE) ? Math.min(costSat, spendableSat(htlc)) : 0;
        return new Claim.Urgency(htlc instanceof Htlc.Offered ? FeePolicy.raceBlocks(context.cltvExpiryDelta())
                : FeePolicy.SECURITY_DELAY, Math.max(0, mostSat - claim.amountSat() / 2));
    }

    /** Beyond half is not for steps: it was reckoned for each claim alone, and for more coins than most take. */
    static long mostPerKw(ClaimBatch batch, int coins, Context context) {
        long beyondSat = batch.claims().stream().mapToLong(claim -> claim.urgency().beyondHalfSat()).sum();
        return beyondSat == 0 ? FeePolicy.HIGHEST_PER_KW : Math.max(
                batch.ratePaidWith(batch.budgetSat() - beyondSat, batch.needsCoins() ? Math.max(1, coins) : 0),
                ClaimBatch.leastStep(context.feerateWithin().applyAsInt(1)));
    }

    /**
     * What a commitment may cost for the sake of these HTLCs: what their claims will leave of them, and no more than
     * the next block asks for. Its turn is before theirs.
     *
     * @param weight with its child
     * @param balanceSat what our balance gives to it
     */
    long commitmentSat(long weight, long balanceSat) {
        long eachSat = (ClaimBatch.FRAME_WEIGHT + ClaimBatch.COIN_WEIGHT
                + state.funded().params().format().htlcTxWeight(false)) * (long) context.feerateWithin().applyAsInt(1)
                / 1000;
        long leftSat = CarriedHtlcs.of(state, context).all().filter(htlc -> hasCome(htlc, 2 * FeePolicy.PATIENCE))
                .mapToLong(htlc -> Math.max(0, spendableSat(htlc) - eachSat)).sum();
        return leftSat == 0 ? 0 : Math.min(leftSat + balanceSat, weight * nextPerKw / 1000);
    }

    /** A payment of our own is not lost to one who shows its preimage; a forward is, once it was failed upstream. */
    private boolean hasCome(Htlc htlc, int blocksBefore) {
        long lostAt = switch (htlc) {
            case Htlc.Received received -> received.cltvExpiry();
            case Htlc.Offered offered when offered.origin() instanceof Origin.Forwarded ->
                    offered.cltvExpiry() + context.cltvExpiryDelta() - context.policy().failUpstreamBlocks();
            case Htlc.Offered own -> Long.MAX_VALUE;
        };
        return hasPlenty && lostAt - (context.blockHeight() + 1) <= blocksBefore;
    }

    private static long spendableSat(Htlc htlc) {
        long sat = CarriedHtlcs.atStakeMsat(htlc) / 1000;
        return sat - Math.max(sat / LEFT_SHARE, LEFT_SAT);
    }
}
