package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import lnhub.persistence.journal.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Releases that follow each other on one database. */
@Tag("ci")
class ClusterVersionsTest {
    private static final int OWN = Release.OWN.clusterVersion();
    private static final Release NEXT = new Release(OWN + 1,
            Stream.concat(Release.OWN.migrations().stream(), Stream.of("next.sql")).toList());
    private static final Release AFTER_NEXT = new Release(OWN + 2, NEXT.migrations());

    @TempDir
    private Path folder;
    private HikariDataSource tables;
    private ClusterVersions versions;

    private void open(Dialect dialect) throws SQLException {
        tables = TestDatabase.fresh(dialect, folder).dataSource();
        versions = new ClusterVersions(tables);
        start(Release.OWN, "old");
    }

    @AfterEach
    void close() {
        tables.close();
    }

    private void start(Release release, String id) throws SQLException {
        Schema.migrate(tables, release);
        Processes processes = new Processes(tables, release, "build of " + id);
        processes.start(id, "", "akka://hub@" + id, Processes.DEAD);
        processes.heard(id, Processes.Stage.MEMBER);
    }

    private void stop(String id) throws SQLException {
        new Processes(tables).gone(id);
    }

    private int schema() throws SQLException {
        return Sql.transaction(tables, Schema::current);
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theNextReleaseMigratesBesideThisOneWhichCanStartAgain(Dialect dialect) throws SQLException {
        open(dialect);
        start(NEXT, "new");
        start(Release.OWN, "back");

        assertThat(schema()).isEqualTo(Schema.VERSION + 1);
        assertThat(versions.status()).isEqualTo(new ClusterVersions.Status(OWN, List.of(
                new ClusterVersions.Running("akka://hub@old", OWN, "build of old"),
                new ClusterVersions.Running("akka://hub@new", OWN + 1, "build of new"),
                new ClusterVersions.Running("akka://hub@back", OWN, "build of back"))));
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aCommitWaitsForTheLastOlderProcessAndThenKeepsItOut(Dialect dialect) throws SQLException {
        open(dialect);
        start(NEXT, "new");
        assertThatThrownBy(versions::commit).hasMessageContaining("while an older release runs at akka://hub@old");
        assertThat(versions.status().committed()).isEqualTo(OWN);

        stop("old");
        assertThat(versions.commit()).isEqualTo(OWN);
        assertThat(versions.commit()).as("a second time").isEqualTo(OWN + 1);

        String refusal = "the database is committed to cluster version " + (OWN + 1) + ", and this release has only "
                + OWN + ": run the newer release";
        assertThatThrownBy(() -> Schema.migrate(tables)).hasMessage(refusal);
        assertThatThrownBy(() -> new Processes(tables).start("late", "", "akka://hub@late", Processes.DEAD))
                .as("one that had looked at the tables before").hasMessage(refusal);
        assertThat(versions.status().processes()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void anOlderProcessThatDiedWhileItStartedDoesNotHoldUpTheCommit(Dialect dialect) throws SQLException {
        open(dialect);
        start(NEXT, "new");
        Sql.transaction(tables, connection -> Sql.update(connection, "UPDATE hub_process "
                + "SET heard_at = heard_at - INTERVAL '60' SECOND WHERE id = 'old'"));
        assertThatThrownBy(versions::commit).as("a silent member").hasMessageContaining("akka://hub@old");

        Sql.transaction(tables, connection -> Sql.update(connection,
                "UPDATE hub_process SET stage = 'STARTING' WHERE id = 'old'"));
        versions.commit();

        assertThat(versions.status().committed()).isEqualTo(OWN + 1);
        assertThat(new Processes(tables).heard("old", Processes.Stage.MEMBER)).as("were it only frozen").isFalse();
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void skippingAReleaseNeedsAllProcessesStoppedAndHasNoWayBack(Dialect dialect) throws SQLException {
        open(dialect);
        assertThatThrownBy(() -> start(AFTER_NEXT, "new")).hasMessageContaining("an older build runs this node");
        assertThat(schema()).isEqualTo(Schema.VERSION);

        stop("old");
        start(AFTER_NEXT, "new");

        assertThat(versions.status().committed()).isEqualTo(OWN + 2);
    }

    /** A dump holds such a lock for as long as it runs. */
    @Test
    void aMigrationThatWaitsForALongTransactionLetsOthersPass() throws Exception {
        open(Dialect.POSTGRESQL);
        try (ExecutorService newer = Executors.newSingleThreadExecutor(); Connection dump = tables.getConnection()) {
            dump.setAutoCommit(false);
            Sql.update(dump, "SET LOCAL idle_in_transaction_session_timeout = 0");
            Sql.query(dump, "SELECT 1 FROM hub_identity", row -> true);
            Future<?> migration = newer.submit(() -> {
                Schema.migrate(tables, NEXT);
                return null;
            });
            while (!migration.isDone() && Sql.query(dump, "SELECT 1 FROM pg_locks WHERE NOT granted AND relation = "
                    + "CAST('hub_identity' AS regclass)", row -> true).isEmpty()) {
                Thread.sleep(10);
            }

            assertThat(Identity.owner(tables)).as("a query that came behind it").isEmpty();
            assertThat(migration).isNotDone();

            dump.commit();
            migration.get();
        }
        assertThat(schema()).isEqualTo(Schema.VERSION + 1);
    }
}
