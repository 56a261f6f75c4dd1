package lnhub.load.drill;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Whether every channel is read from the journal: sharding counts one that still waits for its turn. The question
 * costs the hub something for each channel, so it is asked only after a move, and one at a time.
 */
final class Recovery {
    private static final long PAUSE_NANOS = 250_000_000;
    private static final long PAUSE_NANOS_EACH = 200_000;

    private final Supplier<CompletableFuture<Integer>> awake;
    private final int channels;
    private final LongSupplier clock;
    private CompletableFuture<Boolean> answer = CompletableFuture.completedFuture(true);
    private long askedNanos;

    /** @param awake asks the hub how many it has read. @param channels that it has. @param clock in nanoseconds */
    Recovery(Supplier<CompletableFuture<Integer>> awake, int channels, LongSupplier clock) {
        this.awake = awake;
        this.channels = channels;
        this.clock = clock;
        this.askedNanos = clock.getAsLong();
    }

    /** @param hosted whether every channel has a process */
    boolean isComplete(boolean hosted) {
        long now = clock.getAsLong();
        if (!hosted) {
            answer = CompletableFuture.completedFuture(false);
        } else if (answer.isDone() && !answer.join() && now - askedNanos >= PAUSE_NANOS + channels * PAUSE_NANOS_EACH) {
            askedNanos = now;
            answer = awake.get().handle((read, unknown) -> unknown == null && read == channels);
        }
        return answer.getNow(false);
    }
}
