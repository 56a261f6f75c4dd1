package lnhub.ops.metrics;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last answer to a question that takes its time: nobody waits for the next one, and one is asked at a time. */
final class Latest<T> {
    private static final Logger LOG = LoggerFactory.getLogger(Latest.class);

    private final Supplier<CompletionStage<T>> question;
    private final AtomicBoolean asked = new AtomicBoolean();
    private volatile Optional<T> answer = Optional.empty();

    Latest(Supplier<CompletionStage<T>> question) {
        this.question = question;
    }

    /** Asks anew. Empty before the first answer, and when the last question has failed. */
    Optional<T> get() {
        if (asked.compareAndSet(false, true)) {
            CompletableFuture.completedStage(null).thenCompose(_ -> question.get()).whenComplete((next, failure) -> {
                if (failure != null) {
                    LOG.debug("a figure is not known", failure);
                }
                answer = Optional.ofNullable(next);
                asked.set(false);
            });
        }
        return answer;
    }
}
