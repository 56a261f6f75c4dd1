package lnhub.load.drill;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import lnhub.ops.hubrpc.Member;

/**
 * Whether every channel has a process that hosts it, as the hub says. While a process is silent an answer takes
 * seconds, also when the others have gone on long since: so no question waits for the one before. Each goes to every
 * shard: asked all the time, they took a tenth of two cores from the payments that are measured.
 */
final class Hosting {
    private static final long PAUSE_NANOS = 250_000_000;
    private static final long LATE_NANOS = 1_000_000_000;

    private record Question(long askedNanos, CompletableFuture<Boolean> answer) {
    }

    private final Supplier<CompletableFuture<List<Member>>> members;
    private final int channels;
    private final BooleanSupplier doubted;
    private final LongSupplier clock;
    /** Since the last one that was answered. */
    private final Deque<Question> open = new ArrayDeque<>();
    private long askedNanos;
    private boolean complete = true;

    /**
     * @param members asks the hub
     * @param channels that it has
     * @param doubted whether there is reason to begin asking
     * @param clock in nanoseconds
     */
    Hosting(Supplier<CompletableFuture<List<Member>>> members, int channels, BooleanSupplier doubted,
            LongSupplier clock) {
        this.doubted = doubted;
        this.members = members;
        this.channels = channels;
        this.clock = clock;
        this.askedNanos = clock.getAsLong();
    }

    /** By the latest question that has an answer, unless the next is overdue. Nobody waits for one. */
    boolean isComplete() {
        while (open.stream().anyMatch(question -> question.answer.isDone())) {
            complete = open.remove().answer.getNow(false);
        }
        long now = clock.getAsLong();
        boolean known = complete && (open.isEmpty() || now - open.getFirst().askedNanos < LATE_NANOS);
        if (now - askedNanos >= PAUSE_NANOS && (!known || doubted.getAsBoolean())) {
            askedNanos = now;
            open.add(new Question(now, members.get().handle((all, unknown) -> unknown == null && haveAll(all))));
        }
        return known;
    }

    private boolean haveAll(List<Member> all) {
        return all.stream().mapToInt(member -> member.getHosted().getChannels()).sum() == channels;
    }
}
