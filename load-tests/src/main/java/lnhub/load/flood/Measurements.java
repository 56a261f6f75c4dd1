package lnhub.load.flood;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import lnhub.load.flood.Payment.Outcome;
import lnhub.load.report.FloodReport;
import org.HdrHistogram.Histogram;

/** What became of the payments that count, and when. For all threads. */
public final class Measurements {
    private static final long LONGEST_NANOS = 3_600_000_000_000L;
    private static final int DIGITS = 3;
    private static final int EXAMPLES = 10;
    private static final long SECOND = 1_000_000_000;

    private final Histogram latency = new Histogram(LONGEST_NANOS, DIGITS);
    private final long[] outcomes = new long[Outcome.values().length];
    private final List<long[]> seconds = new ArrayList<>();
    private final List<String> wrong = new ArrayList<>();
    private long retried;
    private long beganNanos;
    private long endedNanos;

    synchronized void begin(long nowNanos) {
        beganNanos = nowNanos;
        endedNanos = nowNanos;
    }

    synchronized void ended(Outcome outcome, long dueNanos, long nowNanos) {
        outcomes[outcome.ordinal()]++;
        int second = (int) Math.max(0, (nowNanos - beganNanos) / SECOND);
        while (seconds.size() <= second) {
            seconds.add(new long[outcomes.length]);
        }
        seconds.get(second)[outcome.ordinal()]++;
        if (outcome == Outcome.SETTLED) {
            endedNanos = nowNanos;
            latency.recordValue(Math.clamp(nowNanos - dueNanos, 0, LONGEST_NANOS));
        }
    }

    /** Something that must not be; the first few are kept. */
    synchronized void wrong(String what) {
        if (wrong.size() < EXAMPLES) {
            wrong.add(what);
        }
    }

    public synchronized List<String> wrong() {
        return List.copyOf(wrong);
    }

    synchronized long count(Outcome outcome) {
        return outcomes[outcome.ordinal()];
    }

    public synchronized long settled() {
        return count(Outcome.SETTLED);
    }

    /** Whatever has left and was not paid. */
    public synchronized long failed() {
        return ended() - settled() - count(Outcome.UNSENT);
    }

    /** The same, with what could not even leave. */
    public synchronized long unpaid() {
        return ended() - settled();
    }

    synchronized void retry() {
        retried++;
    }

    /** Payments whose first attempt has failed, or could not leave, however they have ended. */
    public synchronized long retried() {
        return retried;
    }

    synchronized long ended() {
        return Arrays.stream(outcomes).sum();
    }

    /** From the beginning until the last payment settled: those that are held back do not count. */
    synchronized double elapsedSeconds() {
        return (endedNanos - beganNanos) / (double) SECOND;
    }

    synchronized Histogram latency() {
        return latency.copy();
    }

    synchronized List<FloodReport.Second> seconds() {
        return seconds.stream().map(second -> new FloodReport.Second(second[Outcome.SETTLED.ordinal()],
                Arrays.stream(second).sum() - second[Outcome.SETTLED.ordinal()])).toList();
    }
}
