package lnhub.actors;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * What is asked of the database by somebody who waits for the answer. While that is away each question keeps a thread
 * for seconds, and clients ask faster. So only so many wait, and not for long: what was given up is never done later.
 */
public final class Questions implements Executor {
    static final int MOST = 20_000;
    private static final Duration BEGUN_WITHIN = Duration.ofSeconds(30);
    /** SQLSTATE for a connection that could not be had. */
    private static final String NO_CONNECTION = "08001";

    private final Executor blocking;
    private final Duration patience;
    private final Semaphore room = new Semaphore(MOST);

    /** It blocks. */
    public interface Question<A> {
        A ask() throws SQLException;
    }

    public Questions(Executor blocking) {
        this(blocking, BEGUN_WITHIN);
    }

    Questions(Executor blocking, Duration patience) {
        this.blocking = blocking;
        this.patience = patience;
    }

    /** One that does not get its turn fails as one that gets no connection. */
    public <A> CompletionStage<A> ask(Question<A> question) {
        if (!room.tryAcquire()) {
            return notAsked(MOST + " others wait already");
        }
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        CompletableFuture<A> answer = new CompletableFuture<>();
        blocking.execute(() -> {
            room.release();
            if (turn.complete(true)) {
                answer(question, answer);
            }
        });
        return turn.completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS).thenCompose(begun ->
                begun ? answer : notAsked("others have taken " + patience.toSeconds() + " s"));
    }

    private static <A> void answer(Question<A> question, CompletableFuture<A> answer) {
        try {
            answer.complete(question.ask());
        } catch (SQLException | RuntimeException | Error failed) {
            answer.completeExceptionally(failed);
        }
    }

    private static <A> CompletionStage<A> notAsked(String why) {
        return CompletableFuture.failedFuture(
                new SQLTransientConnectionException("the database was not asked: " + why, NO_CONNECTION));
    }

    /** What is done on the same threads however late. Whoever calls sees to it that it does not pile up. */
    @Override
    public void execute(Runnable work) {
        blocking.execute(work);
    }
}
