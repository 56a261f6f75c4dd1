package lnhub.protocol.sweep;

import java.util.function.IntUnaryOperator;

/**
 * Feerates in satoshi per 1,000 weight units; no estimate is below the minimum.
 *
 * @param soon for 12 blocks
 * @param minimum no mempool like ours takes a transaction that pays less
 */
public record Estimates(int nextBlock, int soon, int day, int minimum) {
    static final int SOON_BLOCKS = 12;
    static final int DAY_BLOCKS = 144;

    /** @param within the estimate for so many blocks */
    public static Estimates of(IntUnaryOperator within, int minimum) {
        return new Estimates(within.applyAsInt(1), within.applyAsInt(SOON_BLOCKS), within.applyAsInt(DAY_BLOCKS),
                minimum);
    }

    /** For 12 blocks or more. Between the two known targets it falls by the same factor whenever the target doubles. */
    long within(int blocks) {
        double share = Math.log((double) Math.clamp(blocks, SOON_BLOCKS, DAY_BLOCKS) / SOON_BLOCKS)
                / Math.log((double) DAY_BLOCKS / SOON_BLOCKS);
        return day >= soon ? soon : Math.round(soon * Math.pow((double) day / soon, share));
    }
}
