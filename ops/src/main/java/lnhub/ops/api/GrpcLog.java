package lnhub.ops.api;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;

/**
 * Brings gRPC's warnings into the hub's log, one of each level a minute. It would write them to standard error itself,
 * and wait for that; and a stranger gets two stack traces for fifteen bytes.
 */
final class GrpcLog extends Handler {
    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(GrpcLog.class);
    /** One that nobody holds is collected, with its settings. */
    private static final Logger GRPC = Logger.getLogger("io.grpc");
    private static final long EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_LENGTH = 300;

    private final Map<Level, Long> lastAt = new HashMap<>();
    private long leftOut;

    static synchronized void install() {
        if (GRPC.getUseParentHandlers()) {
            GRPC.setUseParentHandlers(false);
            GRPC.setLevel(Level.WARNING);
            GRPC.addHandler(new GrpcLog());
        }
    }

    @Override
    public synchronized void publish(LogRecord said) {
        if (lastAt.get(said.getLevel()) instanceof Long last && System.nanoTime() - last < EVERY_NANOS) {
            leftOut++;
            return;
        }
        String text = new SimpleFormatter().formatMessage(said)
                + (said.getThrown() == null ? "" : ": " + said.getThrown());
        // The words may be a stranger's. What a service of ours has thrown is severe, and needs its trace.
        (said.getLevel() == Level.SEVERE ? LOG.atWarn().setCause(said.getThrown()) : LOG.atInfo()).log(
                "gRPC: {} ({} others were left out)",
                text.substring(0, Math.min(text.length(), MAX_LENGTH)).replaceAll("\\P{Print}", "?"), leftOut);
        lastAt.put(said.getLevel(), System.nanoTime());
        leftOut = 0;
    }

    @Override
    public void flush() {
        // It keeps nothing.
    }

    @Override
    public void close() {
        // Nor has it opened anything.
    }
}
