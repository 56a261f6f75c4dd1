package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a database near the size of its contents. Nobody needs an event once its channel has a snapshot of what came of
 * it, and a busy node writes its whole journal anew each minute: neither database tidies up as fast.
 */
public final class Compaction implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

    private final DataSource database;
    private final Dialect dialect;
    private boolean failing;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("compaction").daemon().factory());

    private Compaction(DataSource database, Dialect dialect) {
        this.database = database;
        this.dialect = dialect;
    }

    public static Compaction start(DataSource database) throws SQLException {
        try (Connection connection = database.getConnection()) {
            Compaction compaction = new Compaction(database, Dialect.of(connection));
            long pauseMs = compaction.dialect.compactionPause().toMillis();
            compaction.thread.scheduleWithFixedDelay(compaction::step, pauseMs, pauseMs, TimeUnit.MILLISECONDS);
            return compaction;
        }
    }

    private void step() {
        try (Connection connection = database.getConnection()) {
            dialect.compact(connection);
            failing = false;
        } catch (SQLException | RuntimeException | Error failed) {
            // Whatever it was, another version of H2 too: a task that lets an exception out never runs again.
            if (!failing && !thread.isShutdown()) {
                LOG.warn("the database was not compacted, and grows until it is", failed);
            }
            failing = true;
        }
    }

    /** Waits for a step in the embedded file, which may be closed next. A vacuum ends with its connection. */
    @Override
    public void close() {
        if (dialect == Dialect.POSTGRESQL) {
            thread.shutdown();
        } else {
            thread.close();
        }
    }
}
