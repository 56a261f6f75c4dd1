package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import lnhub.persistence.journal.TestDatabase;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SchemaTest {
    @TempDir
    private Path folder;

    private static final PublicKey NODE = PublicKey.fromHex("02" + "11".repeat(32));
    private static final PublicKey OTHER = PublicKey.fromHex("03" + "22".repeat(32));
    private static final Bytes32 REGTEST = Bytes32.fromHex("06".repeat(32));

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void migratesOnceFromAnyOlderVersion(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables, 1);
            assertThat(count(tables, "hub_schema")).isEqualTo(1);
            Schema.migrate(tables);
            Schema.migrate(tables);
            assertThat(count(tables, "hub_schema")).isEqualTo(Schema.VERSION);
            assertThat(count(tables, "forwarding")).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void twoNodesMayMigrateAtOnce(Dialect dialect) throws Exception {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
                ExecutorService nodes = Executors.newFixedThreadPool(2)) {
            // H2 has one process at a time, hence one node.
            int together = dialect == Dialect.H2 ? 1 : 2;
            for (Future<?> node : IntStream.range(0, together).mapToObj(n -> nodes.submit(() -> {
                Schema.migrate(tables);
                return null;
            })).toList()) {
                node.get();
            }
            assertThat(count(tables, "hub_schema")).isEqualTo(Schema.VERSION);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aDatabaseBelongsToOneNodeOnOneChain(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Identity.claim(tables, NODE, REGTEST);
            assertThatCode(() -> Identity.claim(tables, NODE, REGTEST)).doesNotThrowAnyException();
            assertThatThrownBy(() -> Identity.claim(tables, OTHER, REGTEST))
                    .hasMessageContaining("belongs to node " + NODE).hasMessageContaining("this node is " + OTHER);
            assertThatThrownBy(() -> Identity.claim(tables, NODE, Bytes32.ZEROES))
                    .hasMessageContaining("belongs to the chain " + REGTEST);
            assertThatThrownBy(() -> execute(tables, "INSERT INTO hub_identity SELECT 2, node_id, chain_hash "
                    + "FROM hub_identity")).isInstanceOf(SQLException.class);
        }
    }

    /** Its owner may be an older build, which could not start any more. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theTablesOfAnotherNodeAreLeftAsTheyAre(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables, Schema.VERSION - 1);
            try (Connection connection = tables.getConnection()) {
                Sql.update(connection, "INSERT INTO hub_identity (id, node_id, chain_hash) VALUES (1, ?, ?)",
                        OTHER.unsafeArray(), REGTEST.unsafeArray());
            }
            assertThatThrownBy(() -> Identity.claim(tables, NODE, REGTEST))
                    .hasMessageContaining("belongs to node " + OTHER);
            assertThat(count(tables, "hub_schema")).as("version").isEqualTo(Schema.VERSION - 1);
            Identity.claim(tables, OTHER, REGTEST);
            assertThat(count(tables, "hub_schema")).as("version for its owner").isEqualTo(Schema.VERSION);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void theSecondWriterOfAnEventFails(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            insertEvent(tables, "channel-1", 1, "writer A");
            assertThatThrownBy(() -> insertEvent(tables, "channel-1", 1, "writer B"))
                    .satisfiesAnyOf(e -> assertThat(e).isInstanceOf(SQLIntegrityConstraintViolationException.class),
                            e -> assertThat(((SQLException) e).getSQLState()).isEqualTo("23505"));
            insertEvent(tables, "channel-1", 2, "writer A");
            insertEvent(tables, "channel-2", 1, "writer B");
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aFailedBatchDoesNotTellWhatWasInIt(Dialect dialect) throws SQLException {
        String sql = "INSERT INTO hub_schema (version, name) VALUES (1, " + switch (dialect) {
            case H2 -> "CAST(? AS VARBINARY(9)))";
            case POSTGRESQL -> "encode(?, 'hex'))";
        };
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            try (Connection connection = tables.getConnection();
                    PreparedStatement insert = connection.prepareStatement(sql)) {
                insert.setBytes(1, new byte[] {0x5e, (byte) 0xc2, (byte) 0xe7});
                insert.addBatch();
                assertThatThrownBy(insert::executeBatch).isInstanceOf(SQLException.class).satisfies(failure -> {
                    StringWriter text = new StringWriter();
                    failure.printStackTrace(new PrintWriter(text));
                    assertThat(text.toString()).containsIgnoringCase("hub_schema").doesNotContain("5ec2e7");
                });
            }
        }
    }

    private static void insertEvent(HikariDataSource tables, String id, long number, String writer)
            throws SQLException {
        String columns = String.join("\", \"", "persistence_id", "sequence_number", "writer", "event_payload",
                "write_timestamp", "adapter_manifest", "event_ser_id", "event_ser_manifest");
        try (Connection connection = tables.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO \"event_journal\" (\"" + columns
                        + "\") VALUES (?, ?, ?, ?, 0, '', 1, '')")) {
            insert.setString(1, id);
            insert.setLong(2, number);
            insert.setString(3, writer);
            insert.setBytes(4, new byte[] {1});
            insert.executeUpdate();
        }
    }

    /** It shows itself by the kind of connection with which it asks for its primary's log. */
    @Test
    void saysWhenAStandbyMayLackTheLatestCommits() throws SQLException {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        String url = database.config().getString("akka-persistence-jdbc.shared-databases.slick.db.url");
        try (HikariDataSource tables = database.dataSource()) {
            try (Connection standby = DriverManager.getConnection(url
                    + "&replication=database&preferQueryMode=simple&assumeMinServerVersion=10", "postgres", "")) {
                assertThat(standby.isValid(0)).isTrue();
                assertThat(Durability.risks(tables)).containsExactly(Durability.Risk.STANDBY);
            }
        }
    }

    private static void execute(HikariDataSource tables, String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int count(HikariDataSource tables, String table) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM " + table)) {
            row.next();
            return row.getInt(1);
        }
    }
}
