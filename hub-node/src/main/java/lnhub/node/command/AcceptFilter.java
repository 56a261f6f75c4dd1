package lnhub.node.command;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import org.slf4j.Marker;

/**
 * Without a free descriptor Akka tries to accept at the cluster's port without a pause, and puts a stack trace for each
 * try into a queue that has no bound. It asks first whether errors are wanted: once a minute. Named in logback.xml.
 */
public final class AcceptFilter extends TurboFilter {
    private static final Duration SAID_EVERY = Duration.ofMinutes(1);

    private long saidNanos = System.nanoTime() - SAID_EVERY.toNanos();

    @Override
    public FilterReply decide(Marker marker, Logger logger, Level level, String format, Object[] arguments,
            Throwable thrown) {
        boolean asks = level == Level.ERROR && format == null && logger.getName().equals("akka.io.TcpListener");
        return asks && !takeTurn() ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    private synchronized boolean takeTurn() {
        long now = System.nanoTime();
        boolean due = now - saidNanos >= SAID_EVERY.toNanos();
        saidNanos = due ? now : saidNanos;
        return due;
    }
}
