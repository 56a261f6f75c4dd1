package lnhub.protocol.claims;

import java.util.function.IntUnaryOperator;

/** Confirmation targets that admission, mutual closes and the reserve plan with. */
public final class FeePolicy {
    /** Blocks before its deadline at which a claim becomes urgent (BOLT 5, "Revoked Transaction Close Handling"). */
    public static final int SECURITY_DELAY = 18;
    /** A close that has waited for so many blocks is looked at again. */
    public static final int PATIENCE = 6;
    private static final int DAY = 144;

    private FeePolicy() {
    }

    /** What confirms within a day. A day may be held for dearer than the next block. */
    public static long lowestPerKw(IntUnaryOperator estimate) {
        return Math.min(estimate.applyAsInt(DAY), estimate.applyAsInt(1));
    }
}
