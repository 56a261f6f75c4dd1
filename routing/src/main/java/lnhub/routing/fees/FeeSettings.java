package lnhub.routing.fees;

/**
 * What the operator allows the engine.
 *
 * @param floorPpm the lowest outbound fee
 * @param ceilingPpm the highest outbound fee
 * @param rebalance whether it pays in circles, in the mode {@code AUTO}
 * @param dailyBudgetMsat the most that rebalancing may cost in any 24 hours
 */
public record FeeSettings(Mode mode, long floorPpm, long ceilingPpm, boolean rebalance, long dailyBudgetMsat) {
    /** As in the settings' reference. */
    public static final FeeSettings DEFAULT = new FeeSettings(Mode.OFF, 10, 5_000, false, 10_000_000);
    public static final int MAX_PPM = 1_000_000;

    public enum Mode { OFF, SUGGEST, AUTO }

    public FeeSettings {
        if (floorPpm < 0 || floorPpm > ceilingPpm || ceilingPpm > MAX_PPM || dailyBudgetMsat < 0) {
            throw new IllegalArgumentException("expected 0 <= floor <= ceiling <= " + MAX_PPM + " ppm and a budget of"
                    + " 0 or more, got " + floorPpm + ", " + ceilingPpm + " and " + dailyBudgetMsat + " msat");
        }
    }

    public FeeSettings with(Mode mode) {
        return new FeeSettings(mode, floorPpm, ceilingPpm, rebalance, dailyBudgetMsat);
    }

    long bounded(long ppm) {
        return Math.clamp(ppm, floorPpm, ceilingPpm);
    }
}
