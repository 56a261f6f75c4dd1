package lnhub.routing.forward;

/**
 * How near and how far an expiry may be.
 *
 * @param minimumBlocksLeft the outgoing HTLC expires at least this many blocks from now
 * @param maximumBlocksLeft the incoming HTLC expires at most this many blocks from now
 */
public record ForwardLimits(int minimumBlocksLeft, int maximumBlocksLeft) {
    /**
     * What BOLT 4, "max_htlc_cltv Selection", has payers keep to, and an hour more: they may have seen blocks that we
     * have not, and for expiry_too_far lnd and LDK avoid the whole node.
     */
    public static final int MAX_HTLC_CLTV = 2016 + 6;
    /**
     * The least cltv_expiry_delta of our own channels: 3R + 2G + 2S blocks with R = 2, G = 2, S = 12 (BOLT 2,
     * "cltv_expiry_delta Selection"). With less, an HTLC could be lost between its two channels.
     */
    public static final int MIN_CLTV_EXPIRY_DELTA = 34;
    public static final int MAX_CLTV_EXPIRY_DELTA = 2016;

    public ForwardLimits {
        if (minimumBlocksLeft < 1 || maximumBlocksLeft < minimumBlocksLeft) {
            throw new IllegalArgumentException("expected 1 <= minimum <= maximum blocks left, got "
                    + minimumBlocksLeft + " and " + maximumBlocksLeft);
        }
    }
}
