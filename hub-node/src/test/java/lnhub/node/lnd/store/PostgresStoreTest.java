package lnhub.node.lnd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.UUID;
import lnhub.node.sandbox.processes.LocalPostgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** lnd's key-value table on a real PostgreSQL, as a user without privileges. */
@Tag("ci")
class PostgresStoreTest extends StoreContract {
    private static final String PASSWORD = UUID.randomUUID().toString();

    private static LocalPostgres postgres;

    @BeforeAll
    static void startServer(@TempDir Path folder) throws Exception {
        postgres = new LocalPostgres(folder);
        try (Connection connection = connect("postgres")) {
            execute(connection, "CREATE USER lnd; GRANT ALL ON SCHEMA public TO lnd");
        }
    }

    @AfterAll
    static void stopServer() {
        postgres.close();
    }

    @BeforeEach
    void makeTables() throws Exception {
        try (Connection connection = connect("lnd")) {
            execute(connection, "DROP TABLE IF EXISTS channeldb_kv, walletdb_kv");
            SqlStores.table(connection, "channeldb_kv", Sample.content());
            SqlStores.table(connection, "walletdb_kv", Sample.content());
        }
        Files.writeString(lnddir.resolve("lnd.conf"), "bitcoin.regtest=1\ndb.backend=postgres\ndb.postgres.dsn="
                + postgres.database().url().replace("jdbc:postgresql://", "postgres://lnd:" + PASSWORD + "@"));
    }

    private static Connection connect(String user) throws SQLException {
        return DriverManager.getConnection(postgres.database().url(), user, PASSWORD);
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    Connection runLnd() throws SQLException {
        Connection connection = connect("postgres");
        try {
            execute(connection, "SET lock_timeout = 100;"
                    + " CREATE INDEX IF NOT EXISTS channeldb_kv_p ON channeldb_kv (parent_id)");
        } catch (SQLException locked) {
            connection.close();
            throw locked;
        }
        return connection;
    }

    @Override
    boolean lndRefuses() throws SQLException {
        try (Connection connection = runLnd()) {
            return SqlStores.hasTombstone(connection);
        }
    }

    @Override
    void migrate() throws SQLException {
        try (Connection connection = runLnd()) {
            Tombstone.write(connection, Optional.of("2025-01-01"));
        }
    }

    @Test
    void besideARunningLndOneSnapshotIsRead() throws Exception {
        try (Connection lnd = runLnd(); LndDatabase database = LndDatabase.read(folder())) {
            execute(lnd, "DELETE FROM channeldb_kv; DELETE FROM walletdb_kv");
            assertThat(MemoryBucket.copyOf(database.channels())).isEqualTo(Sample.content());
            assertThat(SqlBucket.root(database.nativeSql().orElseThrow(), "", "walletdb_kv").bucketKeys()).isNotEmpty();
            assertThat(database.describe()).contains("127.0.0.1").doesNotContain(PASSWORD);
        }
    }

    @Test
    void aSessionThatBeginsUnderTheLockPreventsDisabling() throws Exception {
        try (LndDatabase database = LndDatabase.lock(folder()); Connection _ = connect("lnd")) {
            assertThatIOException().isThrownBy(() -> database.disable("a1")).withMessageStartingWith("lnd is running");
        }
        assertThat(lndRefuses()).isFalse();
    }

    @Test
    void aDatabaseWithoutLndsTableIsRefused() throws Exception {
        try (Connection connection = connect("lnd")) {
            execute(connection, "DROP TABLE channeldb_kv");
        }
        assertThatIOException().isThrownBy(() -> LndDatabase.read(folder()))
                .withMessageContaining("has no table channeldb_kv").withMessageNotContaining(PASSWORD);
    }
}
