package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.pattern.CircuitBreakerOpenException;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import lnhub.node.sandbox.processes.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.Duration;

/** What follows from an outage of the database is not told by each who meets it; everything else is. */
class OutageFilterTest {
    private final LoggerContext logs = new LoggerContext();
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private long nanos;

    OutageFilterTest() {
        logs.setMDCAdapter(new LogbackMDCAdapter());
        logs.addTurboFilter(new OutageFilter(() -> nanos));
        lines.start();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(lines);
    }

    /** As the last of the arguments, or by itself. */
    private boolean isTold(Throwable why) {
        lines.list.clear();
        logs.getLogger("channel").error("failed to persist", why);
        logs.getLogger("channel").warn("{} could not be stored", 2, why);
        List<ILoggingEvent> told = lines.list.stream().filter(line -> line.getLoggerName().equals("channel")).toList();
        assertThat(told.size()).isIn(0, 2);
        return !told.isEmpty();
    }

    private static SQLException failure(HikariDataSource pool) {
        try (Connection none = pool.getConnection()) {
            throw new AssertionError("a connection: " + none);
        } catch (SQLException expected) {
            return expected;
        }
    }

    private static HikariDataSource pool(String url, boolean connected) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setInitializationFailTimeout(connected ? 1 : -1);
        config.setConnectionTimeout(250);
        config.setMaximumPoolSize(1);
        return new HikariDataSource(config);
    }

    @Test
    void shardsThatCannotRememberAreSilentOnlyInAnOutage() {
        List<String> akkas = List.of("Remember entities store [Actor[payment/0/RememberEntitiesStore]] crashed",
                "payment: Failed to load initial entity ids from remember entities store within [10.00 s]",
                "payment: Requested shard homes [7] from coordinator", "payment: Trying to register to coordinator at",
                "Async write timed out after 10.00 s");
        assertThat(isTold(new CircuitBreakerOpenException(Duration.Zero(), "open"))).isFalse();
        lines.list.clear();

        akkas.forEach(logs.getLogger("shard")::error);
        assertThat(lines.list).isEmpty();

        nanos += OutageFilter.SAME_OUTAGE.toNanos();
        akkas.forEach(logs.getLogger("shard")::error);
        assertThat(lines.list).hasSameSizeAs(akkas);
    }

    /** By what the pool really says: its words may change with its version. */
    @Tag("ci")
    @Test
    void onlyADatabaseThatIsAwayIsLeftToWhoTellsOfItOnce() throws SQLException {
        try (HikariDataSource away = pool("jdbc:h2:tcp://127.0.0.1:1/none", false);
                HikariDataSource busy = pool("jdbc:h2:mem:busy", true); Connection taken = busy.getConnection()) {
            assertThat(taken.isValid(0)).isTrue();
            assertThat(isTold(new IllegalStateException(failure(away)))).isFalse();
            assertThat(isTold(new IllegalStateException(failure(busy)))).isTrue();
        }
        assertThat(isTold(new SQLException("disk full"))).isTrue();
        assertThat(isTold(null)).isTrue();
        assertThat(isTold(new CircuitBreakerOpenException(Duration.Zero(), "open"))).isFalse();
    }

    /** The pool closes a connection that breaks at a commit; Slick then uses it once more, and tells only of that. */
    @Test
    void aCommitThatWasUnderWayWhenItWentHasNoStackTrace() throws SQLException {
        try (HikariDataSource pool = pool("jdbc:h2:mem:broken", true)) {
            Connection broken = pool.getConnection();
            broken.close();
            assertThat(isTold(new IllegalStateException(catchThrowable(() -> broken.setAutoCommit(true))))).isFalse();
        }
    }

    /** Whoever reads only that the database was lost looks at the network. */
    @Test
    void theLineSaysWhyAPoolHasNoConnection() throws Exception {
        try (Connection _ = DriverManager.getConnection("jdbc:h2:mem:changed", "hub", "another password");
                HikariDataSource refused = pool("jdbc:h2:mem:changed", false)) {
            new Await(30).until("the pool's reason", () -> failure(refused).getCause() != null);
            logs.getLogger("channel").error("failed to persist", failure(refused));
        }
        assertThat(lines.list).singleElement().satisfies(line ->
                assertThat(line.getFormattedMessage()).contains("Wrong user name or password"));
    }

    @Test
    void allThatWasUnderWayWhenItWentIsOneLine() {
        for (String state : List.of("08006", "57P01", "08003")) {
            logs.getLogger("channel").error("failed to persist",
                    new IllegalStateException(new SQLException("an I/O error\nwith details", state)));
            nanos += OutageFilter.SAME_OUTAGE.toNanos() / 2;
        }
        assertThat(lines.list).singleElement().satisfies(line -> {
            assertThat(line.getFormattedMessage()).startsWith("the database was lost").endsWith("an I/O error");
            assertThat(line.getThrowableProxy()).isNull();
        });
        nanos += OutageFilter.SAME_OUTAGE.toNanos();
        logs.getLogger("channel").error("failed to persist", new SQLException("broken pipe", "08006"));
        assertThat(lines.list).as("another outage").hasSize(2);
        assertThat(isTold(new SQLException("duplicate key", "23505"))).isTrue();
    }

    /** Pools keep their connections then. A payment in flight is read, fails to write, and so every two seconds. */
    @Test
    void aDatabaseThatOnlyReadsIsOneLine() {
        for (int attempt = 0; attempt < 40; attempt++) {
            logs.getLogger("payment").error("failed to persist", new IllegalStateException(
                    new SQLException("cannot execute INSERT in a read-only transaction", "25006")));
            logs.getLogger("shard").error("Remember entities store [payment/0] crashed");
            nanos += OutageFilter.SAME_OUTAGE.toNanos() / 30;
        }
        assertThat(lines.list).singleElement().satisfies(line -> {
            assertThat(line.getFormattedMessage()).endsWith("read-only transaction");
            assertThat(line.getThrowableProxy()).isNull();
        });
    }
}
