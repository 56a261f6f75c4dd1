package lnhub.routing.fees;

import java.time.Duration;

/** A moving average of {@link Traffic}, in millisatoshi a day. What happened longer ago counts exponentially less. */
public record Flow(long inMsat, long outMsat, long feesMsat) {
    static final Flow NONE = new Flow(0, 0, 0);
    static final long DAY_MS = Duration.ofDays(1).toMillis();

    /** @param memoryDays after which traffic counts 1/e as much */
    Flow after(long elapsedMs, Traffic traffic, double memoryDays) {
        double kept = StrictMath.exp(-elapsedMs / (memoryDays * DAY_MS));
        return new Flow((long) (inMsat * kept + traffic.inMsat() / memoryDays),
                (long) (outMsat * kept + traffic.outMsat() / memoryDays),
                (long) (feesMsat * kept + traffic.feesMsat() / memoryDays));
    }

    /** How fast the balance falls. */
    public long drainMsat() {
        return outMsat - inMsat;
    }

    /** What the peer's side has sold for; 0 if nothing. */
    long earnedPpm() {
        return outMsat == 0 ? 0 : Math.round(1e6 * feesMsat / outMsat);
    }
}
