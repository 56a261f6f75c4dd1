package lnhub.persistence.tables;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import lnhub.persistence.tables.Durability.Risk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the check of {@link Durability}: a reload of its settings or a failover can make a database unsafe. */
public final class DurabilityMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Durability.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final DataSource database;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("durability").daemon().factory());
    private volatile Set<Risk> risks = Set.of();

    private DurabilityMonitor(DataSource database) {
        this.database = database;
    }

    /** Returns after the first check. */
    public static DurabilityMonitor start(DataSource database) throws SQLException {
        return start(database, INTERVAL);
    }

    static DurabilityMonitor start(DataSource database, Duration interval) throws SQLException {
        DurabilityMonitor monitor = new DurabilityMonitor(database);
        monitor.check();
        monitor.thread.scheduleWithFixedDelay(monitor::checkAgain, interval.toMillis(), interval.toMillis(),
                TimeUnit.MILLISECONDS);
        return monitor;
    }

    /** As of the last check that the database answered. */
    public Set<Risk> risks() {
        return risks;
    }

    private void check() throws SQLException {
        Set<Risk> found = Durability.risks(database);
        found.stream().filter(risk -> !risks.contains(risk))
                .forEach(risk -> LOG.warn("{} {}", risk.problem(), risk.remedy()));
        if (found.isEmpty() && !risks.isEmpty()) {
            LOG.info("the database's commits are durable again");
        }
        risks = Set.copyOf(found);
    }

    void checkAgain() {
        try {
            check();
        } catch (SQLException | RuntimeException | Error failed) {
            // A task that throws is never run again. The heartbeat reports an outage.
            LOG.debug("the database's durability was not checked", failed);
        }
    }

    /** Does not interrupt: that would close H2's file. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
