package lnhub.node.command;

import akka.persistence.typed.internal.JournalFailureException;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.sql.SQLException;
import lnhub.persistence.journal.LatestDatabase;
import org.slf4j.Marker;

/**
 * Makes one line of an append that the journal has refused: another process was first, or the event before it is lost.
 * That is the fence at work after a freeze, a partition or a failover, and Akka tells of it as an error with a stack
 * trace. Named in logback.xml.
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
            logger.getLoggerContext().getLogger(FenceFilter.class).warn("the journal is not where this process left it,"
                    + " so nothing was sent, and it is read again: {}: {}", why.getMessage(),
                    String.valueOf(refused.getMessage()).lines().findFirst().orElse(""));
            return FilterReply.DENY;
        }
        return why instanceof JournalFailureException && isRefusedRead(why) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    /** The process ends for the same reason, and says so once: each of its channels would bury that line. */
    private static boolean isRefusedRead(Throwable why) {
        return why.getCause() != null ? isRefusedRead(why.getCause())
                : String.valueOf(why.getMessage()).startsWith(LatestDatabase.REFUSED);
    }
}
