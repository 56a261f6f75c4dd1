package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import akka.persistence.typed.internal.JournalFailureException;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import ch.qos.logback.core.spi.FilterReply;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** An append that comes late is one line; other failures keep their stack traces. */
class FenceFilterTest {

    private static ILoggingEvent told(Throwable why) {
        LoggerContext logs = new LoggerContext();
        logs.setMDCAdapter(new LogbackMDCAdapter());
        logs.addTurboFilter(new FenceFilter());
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(lines);
        logs.getLogger("channel").error("a supervisor saw a failure", why);
        assertThat(lines.list).hasSize(1);
        return lines.list.getFirst();
    }

    @Test
    void anAppendThatComesLateIsOneLine() {
        ILoggingEvent line = told(new JournalFailureException("event 7", new SQLException("taken\nmore", "23505")));
        assertThat(line.getFormattedMessage()).startsWith("the journal is not where").endsWith("event 7: taken");
        assertThat(line.getThrowableProxy()).isNull();
    }

    /** As a process that woke up in a drill told it for each channel, behind the line that says why it ends. */
    @Test
    void whatAProcessThatEndsMayNotReadIsNotTold() {
        Throwable refused = new JournalFailureException("recovery", new JournalFailureException("recovery",
                new IllegalStateException("nothing is read by a process that the others go on without")));
        assertThat(new FenceFilter().decide(null, new LoggerContext().getLogger("channel"), Level.ERROR,
                "a supervisor saw a failure", null, refused)).isEqualTo(FilterReply.DENY);
    }

    @Test
    void aFullDiskIsNot() {
        Throwable full = new JournalFailureException("", new SQLException("", "53100"));
        assertThat(told(full).getThrowableProxy()).isNotNull();
    }

    @Test
    void norIsAKeyThatAnotherTableHasAlready() {
        assertThat(told(new IllegalStateException(new SQLException("", "23505"))).getThrowableProxy()).isNotNull();
    }
}
