package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.sql.DataSource;
import lnhub.node.Await;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.CountedJournal;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a process asks the database again and again, when that fails. */
@Timeout(300)
class FailedHeartbeatTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private Path folder;
    private HikariDataSource tables;
    private final AtomicReference<Throwable> next = new AtomicReference<>();
    private final DataSource failing = (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {DataSource.class}, (_, method, arguments) -> {
                Throwable failure = next.getAndSet(null);
                if (failure != null) {
                    throw failure;
                }
                return method.invoke(tables, arguments);
            });

    @BeforeEach
    void open() throws SQLException {
        tables = JournalConfig.dataSource(JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 4);
        Schema.migrate(tables);
    }

    @AfterEach
    void close() {
        tables.close();
    }

    static Stream<Throwable> failures() {
        return Stream.of(new SQLException("away"), new OutOfMemoryError("Java heap space"));
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("failures")
    void itStillNoticesASuccessor(Throwable failure) throws Exception {
        CompletableFuture<Void> excluded = new CompletableFuture<>();
        try (Membership one = new Membership(new Processes(failing), "one", "", () -> excluded.complete(null))) {
            one.alone();
            next.set(failure);
            Await.until("a heartbeat to fail", () -> next.get() == null);
            new Processes(tables).start("successor", "", "", Duration.ZERO);
            assertThat(excluded).succeedsWithin(SOON);
        }
    }

    /** The cluster's status, the page and the alert go by it, and an idle hub writes nothing. */
    @Test
    void theJournalLagsForAsLongAsTheDatabaseIsAway() throws Exception {
        long late = CountedJournal.lagMs() + 100;
        try (Membership one = new Membership(new Processes(tables), "one", "", () -> { })) {
            one.alone();
            execute("ALTER TABLE hub_process RENAME TO away");
            one.heartbeat();
            Await.until("the journal to lag", SOON.plusMillis(late), () -> CountedJournal.lagMs() > late);
            execute("ALTER TABLE away RENAME TO hub_process");
            one.heartbeat();
            Await.until("it to be well again", SOON, () -> CountedJournal.lagMs() < late);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** A timer never runs a task again that has let something out. */
    @ParameterizedTest
    @MethodSource("failures")
    void theEpochGoesOnToo(Throwable failure) throws Exception {
        try (DatabaseEpoch epoch = DatabaseEpoch.open(folder, failing, OlderDatabase.REFUSE, _ -> { })) {
            next.set(failure);
            assertThat(CompletableFuture.runAsync(epoch::advance)).succeedsWithin(SOON);
        }
    }
}
