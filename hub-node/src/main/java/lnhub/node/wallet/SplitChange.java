package lnhub.node.wallet;

import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import lnhub.protocol.sweep.SweepPromise;

/**
 * Keeps the reserve for fees in several coins: claims that somebody else may take first go alone, and each then needs
 * one of its own, confirmed. The change of what the wallet pays anyway is what they are made of.
 */
public final class SplitChange {
    /** As many as the channels that the reserve is for: a thief sees to it that all end at the same height. */
    private static final int MOST_COINS = 100;
    private static final int OUTPUT_WEIGHT = 4 * (8 + 1 + CoinSelection.P2WPKH_SCRIPT_LENGTH);
    /** It waits for a better day when an output costs more than this part of it. */
    private static final int DEAR = 50;

    private SplitChange() {
    }

    /**
     * @param othersSat the coins that stay in the wallet
     * @return the outputs that are split off the change, mostly none
     */
    public static List<Long> parts(long changeSat, LongStream othersSat, long reserveSat, int feeratePerKw) {
        long partSat = Math.max(SweepPromise.LEAST_UTXO_SAT, reserveSat / MOST_COINS);
        long costSat = costSat(1, feeratePerKw);
        if (costSat * DEAR > partSat) {
            return List.of();
        }
        long missing = reserveSat / partSat - othersSat.filter(sat -> sat >= partSat).count();
        // What is left of the change is one of them.
        long parts = Math.min(missing, changeSat / (partSat + costSat)) - 1;
        return Collections.nCopies((int) Math.max(0, parts), partSat);
    }

    /** The fee of so many outputs more. */
    public static long costSat(int parts, int feeratePerKw) {
        return Math.ceilDiv((long) parts * OUTPUT_WEIGHT * feeratePerKw, 1000L);
    }
}
