package lnhub.persistence.journal;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How long things took, counted in classes: the first ends at a millisecond, each other at twice the one before. */
public final class Durations {
    private static final long FIRST_NANOS = 1_000_000;
    private static final double MS_PER_SECOND = 1_000;
    private static final double NANOS_PER_SECOND = 1e9;
    /** Beside the last one, which has no end: 2^16 ms are 65 seconds. */
    private static final int CLASSES = 17;
    /** Where the classes end, in seconds. */
    public static final List<Double> ENDS = Stream.concat(
            IntStream.range(0, CLASSES).mapToObj(power -> (1L << power) / MS_PER_SECOND),
            Stream.of(Double.POSITIVE_INFINITY)).toList();

    private final LongAdder[] counts = Stream.generate(LongAdder::new).limit(ENDS.size()).toArray(LongAdder[]::new);
    private final LongAdder nanos = new LongAdder();

    /** From any thread. */
    public void add(long tookNanos) {
        long wholeMs = Math.max(0, tookNanos - 1) / FIRST_NANOS;
        counts[Math.min(CLASSES, Long.SIZE - Long.numberOfLeadingZeros(wholeMs))].increment();
        nanos.add(tookNanos);
    }

    /** How many were in each class, those of the others left out. */
    public List<Long> counts() {
        return Arrays.stream(counts).map(LongAdder::sum).toList();
    }

    /** Of all together. */
    public double seconds() {
        return nanos.sum() / NANOS_PER_SECOND;
    }

    /** @param ends see {@link Durations#ENDS} @param counts in each class alone */
    public record Histogram(List<Double> ends, List<Long> counts, double sumSeconds) {
    }

    public Histogram histogram() {
        return new Histogram(ENDS, counts(), seconds());
    }
}
