package lnhub.ops.page;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import lnhub.actors.StageFailure;

/**
 * An answer of the node that everybody shares. It is asked for anew when somebody wants it and it is a second old, by
 * one question at a time; where answering takes long, after a longer while. One that fails leaves the last answer.
 */
public final class Kept<T> {
    private static final long FRESH_NANOS = 900_000_000;
    private static final long LONGEST_NANOS = 30_000_000_000L;
    private static final long OVERDUE_NANOS = 5_000_000_000L;
    /** Of what costs the node work: a twentieth of its time at most. */
    private static final int WORK = 20;

    private final Supplier<CompletionStage<T>> question;
    private final int pauses;
    private final LongSupplier nanoTime;
    private Optional<T> last = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private CompletableFuture<Optional<T>> asked = CompletableFuture.completedFuture(last);
    private long dueNanos;

    private Kept(Supplier<CompletionStage<T>> question, int pauses, LongSupplier nanoTime) {
        this.question = question;
        this.pauses = pauses;
        this.nanoTime = nanoTime;
        this.dueNanos = nanoTime.getAsLong();
    }

    /** Of a question that costs little, though its answer may be waited for. @param nanoTime only goes forward */
    public static <T> Kept<T> light(Supplier<CompletionStage<T>> question, LongSupplier nanoTime) {
        return new Kept<>(question, 0, nanoTime);
    }

    /** Of a question that costs the more the larger the node is. */
    public static <T> Kept<T> heavy(Supplier<CompletionStage<T>> question, LongSupplier nanoTime) {
        return new Kept<>(question, WORK, nanoTime);
    }

    /**
     * @param patienceMs how long to wait for a newer answer
     * @return the last one that there is then; none when there never was any
     */
    public CompletableFuture<Optional<T>> get(long patienceMs) {
        CompletableFuture<Optional<T>> answer;
        boolean ask;
        synchronized (this) {
            ask = asked.isDone() && nanoTime.getAsLong() - dueNanos >= 0;
            if (ask) {
                asked = new CompletableFuture<>();
            }
            answer = asked;
        }
        if (ask) {
            ask(answer);
        }
        // A copy: whoever loses his patience leaves the others theirs.
        return answer.isDone() ? answer : answer.copy().completeOnTimeout(last(), patienceMs, TimeUnit.MILLISECONDS);
    }

    private synchronized Optional<T> last() {
        return last;
    }

    /** Whether the last answer should have been renewed by now. It tells only right after {@link #get}. */
    public synchronized boolean isOld() {
        return failure.isPresent() || nanoTime.getAsLong() - dueNanos > OVERDUE_NANOS;
    }

    /** Why the node could not answer the last time, if it could not. */
    public synchronized Optional<String> failure() {
        return failure;
    }

    private void ask(CompletableFuture<Optional<T>> answer) {
        long began = nanoTime.getAsLong();
        CompletionStage<T> stage;
        try {
            stage = question.get();
        } catch (RuntimeException refused) {
            stage = CompletableFuture.failedFuture(refused);
        }
        stage.whenComplete((told, problem) -> answer.complete(answered(began, told, problem)));
    }

    private synchronized Optional<T> answered(long began, T told, Throwable problem) {
        long ended = nanoTime.getAsLong();
        if (problem == null) {
            last = Optional.of(told);
            failure = Optional.empty();
        } else {
            failure = Optional.of(String.valueOf(StageFailure.cause(problem).getMessage()));
        }
        // What fails has waited for somebody, and not worked.
        long pause = problem == null ? Math.min(LONGEST_NANOS, pauses * (ended - began)) : 0;
        dueNanos = ended + Math.max(FRESH_NANOS, pause);
        return last;
    }
}
