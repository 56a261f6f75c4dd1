package lnhub.node.command;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Marker;

/**
 * Sharding warns twice a second while a message waits for its coordinator. That is normal until the process has joined
 * its cluster, and for some seconds afterwards. The advice about seed nodes never applies: processes find each other in
 * the database, and a start that cannot join says why. Named in logback.xml.
 */
public final class CoordinatorFilter extends TurboFilter {
    /** A coordinator that is missed for longer is worth the warnings. */
    static final Duration NORMAL_WAIT = Duration.ofSeconds(30);
    private static final Pattern WAITING = Pattern.compile("Trying to register to coordinator|Requested shard homes");

    private final LongSupplier nanos;
    private long waitingSince;
    private long lastWarned;

    public CoordinatorFilter() {
        this(System::nanoTime);
    }

    CoordinatorFilter(LongSupplier nanos) {
        this.nanos = nanos;
        this.lastWarned = nanos.getAsLong() - NORMAL_WAIT.toNanos();
    }

    @Override
    public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] arguments,
            Throwable thrown) {
        if (level != Level.WARN || format == null || !logger.getName().equals("akka.cluster.sharding.ShardRegion")) {
            return FilterReply.NEUTRAL;
        }
        return format.contains("no seed-nodes configured") || WAITING.matcher(format).find() && isNormalWait()
                ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    private synchronized boolean isNormalWait() {
        long now = nanos.getAsLong();
        if (now - lastWarned >= NORMAL_WAIT.toNanos()) {
            waitingSince = now;
        }
        lastWarned = now;
        return now - waitingSince < NORMAL_WAIT.toNanos();
    }
}
