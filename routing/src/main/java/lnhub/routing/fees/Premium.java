package lnhub.routing.fees;

import java.util.Optional;

/**
 * The price of a peer's balance itself: it is asked on the way out, and bounds the {@link Discount} on the way in.
 *
 * @param rule why it has changed, if it has
 */
record Premium(long ppm, Optional<Rule> rule) {
    private static final int SCARCE_DAYS = 3;
    private static final int AMPLE_DAYS = 2 * SCARCE_DAYS;
    /** Shares of the whole fee: one step up or down, and the least change that is worth a channel_update. */
    private static final double STEP = 0.3;
    private static final double WORTHWHILE = 0.2;

    /** @param sold whether anybody has paid the present fee: if not, a higher one would slow nothing */
    static Premium next(long premiumPpm, long marginPpm, boolean sold, Inputs inputs) {
        long least = refillShare(inputs);
        long fee = marginPpm + premiumPpm;
        long step = Math.max(1, (long) Math.ceil(STEP * fee));
        if (inputs.daysLeft() < SCARCE_DAYS && sold) {
            return new Premium(Math.max(least, premiumPpm + step), Optional.of(Rule.SCARCE));
        }
        if (least - premiumPpm > WORTHWHILE * fee) {
            return new Premium(least, Optional.of(Rule.REFILL_COST));
        }
        if (inputs.daysLeft() > AMPLE_DAYS && premiumPpm - least > WORTHWHILE * fee) {
            return new Premium(Math.max(least, premiumPpm - step), Optional.of(Rule.IDLE));
        }
        return new Premium(premiumPpm, Optional.empty());
    }

    /** What is asked only because the balance was running low. */
    static long aboveRefillShare(long premiumPpm, Inputs inputs) {
        return Math.max(0, premiumPpm - refillShare(inputs));
    }

    /**
     * The cost of refilling, times a guess at the chance that what is sold now will not flow back by itself. The
     * weights are tuned in the market. The chance is rounded to tenths, or the fee would tell the balance.
     */
    private static long refillShare(Inputs inputs) {
        Flow flow = inputs.lasting();
        double oneWay = (flow.outMsat() - flow.inMsat())
                / (flow.outMsat() + flow.inMsat() + inputs.faintFlowMsat());
        double chance = 0.2 + 0.6 * oneWay + 0.6 * (1 - 2 * inputs.balanceShare());
        return inputs.refillPpm() * Math.round(10 * Math.clamp(chance, 0, 1)) / 10;
    }
}
