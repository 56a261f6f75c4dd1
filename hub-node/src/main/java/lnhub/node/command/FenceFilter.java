package lnhub.node.command;

import akka.persistence.typed.internal.JournalFailureException;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.sql.SQLException;
import org.slf4j.Marker;

/**
 * Makes one line of an append that the journal has refused because another process was first. That is the fence at
 * work after a freeze or a partition, and Akka tells of it as an error with a stack trace. Named in logback.xml.
 */
public final class FenceFilter extends TurboFilter {
    private static final String UNIQUE_VIOLATION = "23505";

    @Override
    public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] arguments,
            Throwable thrown) {
        Throwable why = arguments != null && arguments.length > 0
                && arguments[arguments.length - 1] instanceof Throwable last ? last : thrown;
        if (why instanceof JournalFailureException && why.getCause() instanceof SQLException refused
                && UNIQUE_VIOLATION.equals(refused.getSQLState())) {
            logger.getLoggerContext().getLogger(FenceFilter.class).warn("another process has written first, so nothing"
                    + " was sent, and the journal is read again: {}", why.getMessage());
            return FilterReply.DENY;
        }
        return FilterReply.NEUTRAL;
    }
}
