package lnhub.load.market;

/**
 * Classes of amounts, from 3,000 sat up in steps of three. A route is chosen for the amount of the nearest class, so
 * that searches can be shared. The hub's balances, limits and earnings go by the exact amount.
 */
final class Sizes {
    static final int COUNT = 9;

    private static final long SMALLEST_MSAT = 3_000_000;
    private static final int STEP = 3;
    private static final long[] AMOUNTS_MSAT = new long[COUNT];

    static {
        for (int size = 0; size < COUNT; size++) {
            AMOUNTS_MSAT[size] = size == 0 ? SMALLEST_MSAT : STEP * AMOUNTS_MSAT[size - 1];
        }
    }

    private Sizes() {
    }

    static int of(long amountMsat) {
        return Math.clamp(Math.round(Math.log((double) amountMsat / SMALLEST_MSAT) / Math.log(STEP)), 0, COUNT - 1);
    }

    static long amountMsat(int size) {
        return AMOUNTS_MSAT[size];
    }
}
