package lnhub.node.command;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import lnhub.actors.BriefFailure;
import lnhub.actors.DatabaseOutage;
import lnhub.node.membership.Membership;
import org.slf4j.Marker;

/**
 * Keeps out of the log what only follows from a database that is away: every channel that writes or wakes up would say
 * so with a stack trace, again and again. {@link Membership} says when it goes and when it is back. That may miss an
 * outage of a moment, so the first who meets one has a line. Named in logback.xml.
 */
public final class OutageFilter extends TurboFilter {
    /** What fails so soon after another is of the same outage. */
    static final Duration SAME_OUTAGE = Duration.ofMinutes(1);
    /** What sharding says, without a cause, when it cannot remember an entity: for each shard, again and again. */
    private static final Pattern NOT_REMEMBERED = Pattern.compile("[Rr]emember entit(y|ies) store|remembered shard"
            + "|Requested shard homes|Trying to register to coordinator|^Async write timed out");

    private final LongSupplier nanos;
    private final AtomicLong failedAt;

    public OutageFilter() {
        this(System::nanoTime);
    }

    OutageFilter(LongSupplier nanos) {
        this.nanos = nanos;
        this.failedAt = new AtomicLong(nanos.getAsLong() - SAME_OUTAGE.toNanos());
    }

    @Override
    public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] arguments,
            Throwable thrown) {
        if (!level.isGreaterOrEqual(Level.WARN)) {
            return FilterReply.NEUTRAL;
        }
        Object last = arguments == null || arguments.length == 0 ? null : arguments[arguments.length - 1];
        Throwable why = last instanceof BriefFailure brief ? brief.failure()
                : last instanceof Throwable failure ? failure : thrown;
        while (why != null && !DatabaseOutage.is(why)) {
            why = why.getCause();
        }
        long now = nanos.getAsLong();
        if (why == null) {
            return now - failedAt.get() < SAME_OUTAGE.toNanos() && NOT_REMEMBERED.matcher(String.valueOf(format)).find()
                    ? FilterReply.DENY : FilterReply.NEUTRAL;
        }
        if (now - failedAt.getAndSet(now) >= SAME_OUTAGE.toNanos()) {
            logger.getLoggerContext().getLogger(OutageFilter.class).warn("the database was lost amid some work, "
                    + "which is done again when it is back: {}", reason(why));
        }
        return FilterReply.DENY;
    }

    /** In one line. Of a pool without connections the cause says why it has none: a password may have changed. */
    private static String reason(Throwable outage) {
        Throwable why = outage instanceof SQLTransientConnectionException && outage.getCause() != null
                ? outage.getCause() : outage;
        return String.valueOf(why.getMessage()).lines().findFirst().orElse("");
    }
}
