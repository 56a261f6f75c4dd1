package lnhub.actors.services;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("it reads the log, which all tests share")
class ErrandTest {

    @Test
    void theLogTellsOfAClientThatHasLeftHoweverSoonTheWorkEnds() {
        CompletableFuture<Void> work = new CompletableFuture<>();
        CompletionStage<Void> answer = Errand.of(errand -> {
            errand.whenGivenUp(() -> work.completeExceptionally(Refusals.precondition(Errand.GIVEN_UP)));
            return work;
        });

        assertThat(linesOnCancelling(answer)).singleElement().asString().contains("has stopped waiting");
    }

    @Test
    void theLogSaysNothingOfAClientThatHasItsAnswer() {
        assertThat(linesOnCancelling(Errand.of(_ -> CompletableFuture.completedStage("paid")))).isEmpty();
    }

    private static List<String> linesOnCancelling(CompletionStage<?> answer) {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        Logger logger = (Logger) LoggerFactory.getLogger(Errand.class);
        logger.setLevel(Level.INFO);
        lines.start();
        logger.addAppender(lines);
        try {
            answer.toCompletableFuture().cancel(false);
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
