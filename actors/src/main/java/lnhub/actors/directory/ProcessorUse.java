package lnhub.actors.directory;

import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How many processors a process has kept busy in the last few seconds. The JDK's own figure is for the time since
 * anybody has asked last: a millisecond, or a week.
 */
final class ProcessorUse {
    private static final long EVERY_SECONDS = 3;
    static final ProcessorUse HERE = ofThisProcess();

    private record Sample(long cpuNanos, long atNanos) {
    }

    private final LongSupplier cpuNanos;
    private final LongSupplier nanos;
    private Sample earlier;
    private Sample last;

    ProcessorUse(LongSupplier cpuNanos, LongSupplier nanos) {
        this.cpuNanos = cpuNanos;
        this.nanos = nanos;
        sample();
        earlier = last;
    }

    private static ProcessorUse ofThisProcess() {
        ProcessorUse use = new ProcessorUse(() ->
                ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos(), System::nanoTime);
        ForkJoinPool.commonPool().scheduleWithFixedDelay(use::sample, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
        return use;
    }

    synchronized void sample() {
        earlier = last;
        last = new Sample(cpuNanos.getAsLong(), nanos.getAsLong());
    }

    synchronized double processors() {
        return (double) (cpuNanos.getAsLong() - earlier.cpuNanos) / Math.max(1, nanos.getAsLong() - earlier.atNanos);
    }
}
