package lnhub.actors.services;

import java.util.OptionalInt;
import lnhub.actors.chain.ChainView;

/** The fee rate that the operator wants for a funding or a closing transaction. */
public final class ChosenFeerate {
    /** 600 satoshi per virtual byte. What is above it and the estimate for the next block is a slip of the hand. */
    private static final int HIGHEST_PER_KW = 150_000;
    private static final int PER_KW_IN_PER_VBYTE = 250;

    private ChosenFeerate() {
    }

    /**
     * What is below the mempool's minimum would be relayed by nobody. Only whole satoshis count: bos asks for those of
     * the rate that it has read from us.
     *
     * @throws lnhub.actors.api.Refused naming what is allowed
     */
    public static void check(OptionalInt feeratePerKw, ChainView chain) {
        int least = chain.mempoolMinimum();
        int highest = Math.max(HIGHEST_PER_KW, chain.feerateWithin(1));
        int leastPerVbyte = least / PER_KW_IN_PER_VBYTE;
        feeratePerKw.ifPresent(chosen -> Refusals.check(
                chosen / PER_KW_IN_PER_VBYTE >= leastPerVbyte && chosen <= highest,
                "the fee rate must be " + leastPerVbyte + " to " + highest / PER_KW_IN_PER_VBYTE
                        + " sat per virtual byte at the moment, got " + chosen / PER_KW_IN_PER_VBYTE));
    }

    /** @throws lnhub.actors.api.Refused when no close within this limit would be relayed: none is proposed then */
    public static void checkLimit(OptionalInt highestPerKw, ChainView chain) {
        int least = chain.mempoolMinimum();
        highestPerKw.ifPresent(highest -> Refusals.check(highest >= least, "the mempool takes nothing"
                + " below " + Math.ceilDiv(least, PER_KW_IN_PER_VBYTE) + " sat per virtual byte at the moment, and"
                + " the most that may be paid is " + highest / PER_KW_IN_PER_VBYTE));
    }

    /**
     * What pays too little may wait for weeks, with all its coins.
     *
     * @throws lnhub.actors.api.Refused when no rate is chosen, and none is known
     */
    public static void checkKnown(OptionalInt feeratePerKw, ChainView chain) {
        if (feeratePerKw.isEmpty() && chain.lacksFeeRates()) {
            throw Refusals.unavailable("bitcoind has no fee estimates at the moment, and this request did nothing:"
                    + " name a fee rate, or ask again after some blocks");
        }
    }

    /** @param feeratePerKw that was checked */
    public static OptionalInt relayed(OptionalInt feeratePerKw, ChainView chain) {
        return feeratePerKw.isEmpty() ? feeratePerKw
                : OptionalInt.of(Math.max(feeratePerKw.getAsInt(), chain.mempoolMinimum()));
    }
}
