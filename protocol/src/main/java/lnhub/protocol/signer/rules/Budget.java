package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.List;

/**
 * What was spent in the last 24 hours, by the hour, so that each amount counts for 24 to 25 hours.
 *
 * @param approvedMsat what is left of the operator's approvals; it is spent first
 */
public record Budget(List<Hour> hours, long approvedMsat, long approvedUntilMs) {
    static final Budget UNUSED = new Budget(List.of(), 0, 0);
    private static final long HOUR_MS = 3_600_000;
    private static final long DAY_MS = 24 * HOUR_MS;

    public record Hour(long endMs, long msat) {
        boolean counts(long nowMs) {
            return nowMs < endMs + DAY_MS;
        }
    }

    long spentMsat(long nowMs) {
        return hours.stream().filter(hour -> hour.counts(nowMs)).mapToLong(Hour::msat).sum();
    }

    long limitMsat(long dailySat, long nowMs) {
        return dailySat * 1000 + approvedMsat(nowMs);
    }

    /** Negative when it is overdrawn. */
    long roomMsat(long dailySat, long nowMs) {
        return limitMsat(dailySat, nowMs) - spentMsat(nowMs);
    }

    private long approvedMsat(long nowMs) {
        return nowMs < approvedUntilMs ? approvedMsat : 0;
    }

    Budget spending(long msat, long nowMs) {
        if (msat <= 0) {
            return this;
        }
        long approved = Math.min(msat, approvedMsat(nowMs));
        long endMs = (nowMs / HOUR_MS + 1) * HOUR_MS;
        List<Hour> next = new ArrayList<>(hours);
        next.removeIf(hour -> !hour.counts(nowMs));
        long before = !next.isEmpty() && next.getLast().endMs == endMs ? next.removeLast().msat : 0;
        next.add(new Hour(endMs, Math.addExact(before, msat - approved)));
        return new Budget(List.copyOf(next), approvedMsat - approved, approvedUntilMs);
    }

    Budget approving(long sat, long nowMs) {
        return new Budget(hours, approvedMsat(nowMs) + sat * 1000, nowMs + DAY_MS);
    }

    Budget cleared() {
        return new Budget(List.of(), approvedMsat, approvedUntilMs);
    }
}
