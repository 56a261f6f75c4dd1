package lnhub.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No thread is free, as while the database is away. */
@Timeout(60)
class QuestionsTest {
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final AtomicInteger asked = new AtomicInteger();

    @Test
    void whatWasGivenUpIsNotDoneWhenTheDatabaseIsBack() {
        CompletableFuture<Integer> late = ask(new Questions(waiting::add, Duration.ZERO));
        assertThatThrownBy(late::get).hasCauseInstanceOf(SQLException.class).hasMessageContaining("was not asked");
        waiting.remove().run();
        assertThat(asked).hasValue(0);
    }

    @Test
    void onlySoManyWait() {
        Questions questions = new Questions(waiting::add, Duration.ofHours(1));
        IntStream.range(0, Questions.MOST).forEach(each -> ask(questions));
        assertThat(ask(questions)).isCompletedExceptionally();
        waiting.remove().run();
        CompletableFuture<Integer> last = ask(questions);
        waiting.forEach(Runnable::run);
        assertThat(last).isCompletedWithValue(Questions.MOST + 1);
    }

    private CompletableFuture<Integer> ask(Questions questions) {
        return questions.ask(asked::incrementAndGet).toCompletableFuture();
    }
}
