package lnhub.node;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool.PoolInitializationException;
import java.sql.SQLException;
import java.time.Duration;
import lnhub.node.config.NodeConfig;
import lnhub.persistence.journal.JournalConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for a database that comes later than the node: a standby takes over, or both machines have just started. */
public final class DatabaseStartup {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseStartup.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** SQL's class of failed connections; PostgreSQL's own for one that starts or stops. */
    private static final String NO_CONNECTION = "08";
    private static final String NOT_NOW = "57P0";
    /** The driver's, when the server asks for what it lacks, such as a password: waiting does not help. */
    private static final String REJECTED = "08004";

    private DatabaseStartup() {
    }

    /** The settings of the node's database, for {@link #open}. */
    public static Config settings(NodeConfig config, Config raw) {
        Config journal = switch (config.journal().kind()) {
            case H2 -> JournalConfig.h2(config.dataFolder());
            case POSTGRES -> JournalConfig.postgres(config.journal().url(), config.journal().user(),
                    config.journal().password());
        };
        return journal.withFallback(raw).resolve();
    }

    /** @throws IllegalStateException when it refuses us, or does not answer {@code within} that time */
    public static HikariDataSource open(Config journal, int connections, Duration within) throws InterruptedException {
        long began = System.nanoTime();
        boolean said = false;
        while (true) {
            try {
                return JournalConfig.dataSource(journal, connections);
            } catch (PoolInitializationException failed) {
                if (!isAway(failed.getCause()) || System.nanoTime() - began > within.toNanos()) {
                    throw new IllegalStateException("the database cannot be opened, see hub.journal: "
                            + failed.getMessage() + adviceOn(failed), failed);
                }
                if (!said) {
                    LOG.warn("waiting for the database: {}", failed.getMessage());
                    said = true;
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    private static String adviceOn(PoolInitializationException failed) {
        return String.valueOf(failed.getMessage()).contains("password")
                ? " (the password comes from HUB_JOURNAL_PASSWORD, unless hub.journal.password is set)" : "";
    }

    private static boolean isAway(Throwable cause) {
        return cause instanceof SQLException why && why.getSQLState() != null && !why.getSQLState().equals(REJECTED)
                && (why.getSQLState().startsWith(NO_CONNECTION) || why.getSQLState().startsWith(NOT_NOW));
    }
}
