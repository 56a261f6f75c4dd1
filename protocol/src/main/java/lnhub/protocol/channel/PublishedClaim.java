package lnhub.protocol.channel;

import java.util.Collections;
import java.util.List;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * A transaction of ours that takes outputs, as it was published: until it confirms it is published again, and replaced
 * where it pays too little.
 *
 * @param transaction with the witnesses of the claims; the wallet adds those of {@code coins}
 * @param outputs what it claims, in the order of its inputs; the first one is what its coins are reserved for
 * @param coins of the wallet that pay its fee
 * @param feeratePerKw what was asked for when it was built, or more where it had to outbid another
 * @param height of the tip when it was published
 * @param highestFeeSat of this one and those that had its outputs before: anybody can publish them again
 */
public record PublishedClaim(Bytes32 txid, Bytes transaction, List<OutPoint> outputs, List<FeeInput> coins,
        long feeSat, long feeratePerKw, int height, long highestFeeSat) {
    /** A replacement is worth its own relay only if it pays noticeably more. */
    private static final int LEAST_RAISE_PERCENT = 10;

    /** One that takes the place of none. */
    public PublishedClaim(Bytes32 txid, Bytes transaction, List<OutPoint> outputs, List<FeeInput> coins, long feeSat,
            long feeratePerKw, int height) {
        this(txid, transaction, outputs, coins, feeSat, feeratePerKw, height, feeSat);
    }

    /** With what it must remember of those among these that had its outputs. */
    PublishedClaim after(List<PublishedClaim> published) {
        return new PublishedClaim(txid, transaction, outputs, coins, feeSat, feeratePerKw, height, published.stream()
                .filter(old -> old.spendsAny(outputs)).mapToLong(PublishedClaim::highestFeeSat)
                .reduce(feeSat, Math::max));
    }

    boolean spendsAny(List<OutPoint> others) {
        return !Collections.disjoint(outputs, others);
    }

    /** Whether it spends any of these. */
    boolean spends(OutPoint output) {
        return outputs.contains(output);
    }

    /** What it must pay more than one that it replaces (BIP 125, rule 4): not less, nor more than it was built for. */
    long relayFeeSat() {
        // Until the wallet signs, each of its coins has the one byte of an empty witness.
        long weight = ChainTransaction.parse(transaction).claimWeight()
                + coins.stream().mapToInt(coin -> coin.maxWitnessSize() - 1).sum();
        return Math.ceilDiv(weight * ClaimTransaction.INCREMENTAL_FEERATE_PER_KW, 1000);
    }

    /** A full mempool asks for the cost of relay above what it has thrown out, and keeps what pays in between. */
    boolean isEvictedAt(long minimumPerKw) {
        return feeratePerKw + ClaimTransaction.INCREMENTAL_FEERATE_PER_KW <= minimumPerKw;
    }

    /** Whether this rate is worth a replacement. */
    boolean isWellBelow(long otherPerKw) {
        return otherPerKw * 100 >= feeratePerKw * (100 + LEAST_RAISE_PERCENT);
    }

    /** In its last blocks less is worth one too, where that reaches the estimate: it may be all that it can pay. */
    boolean reachesEstimateWith(long otherPerKw, ClaimBatch wanted, Context context) {
        long estimatePerKw = wanted.estimatePerKw(context);
        return wanted.payWithin() <= ClaimBatch.LAST_BLOCKS && feeratePerKw < estimatePerKw
                && estimatePerKw <= otherPerKw;
    }

    /**
     * What its steps have come to. What must be in the next block and is just below the estimate takes the least one
     * at once: those of its race may be worth a replacement only after the HTLC upstream has expired.
     */
    long raisedPerKw(ClaimBatch wanted, int blocksWaited, long highest, Context context) {
        boolean catchesUp = wanted.payWithin() <= 1 && feeratePerKw < wanted.estimatePerKw(context);
        return Math.max(catchesUp ? Math.min(ClaimBatch.leastStep(feeratePerKw), highest) : 0,
                wanted.deadlines().raisedPerKw(feeratePerKw, feeratePerKw, blocksWaited, highest));
    }
}
