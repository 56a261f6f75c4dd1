package lnhub.node.lnd.store;

import static lnhub.node.lnd.store.Bucket.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** lnd's key-value table in SQLite files. */
class SqliteStoreTest extends StoreContract {
    private Path file;

    @BeforeEach
    void makeFolder() throws Exception {
        lnddir = lnddir.resolve("odd ?#%41 name");
        SqlStores.sqlite(lnddir, Sample.content(), Optional.of(Sample.content()));
        file = SqlStores.channelFile(lnddir);
    }

    @Override
    Connection runLnd() throws Exception {
        Connection connection = SqlStores.connect(file);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT count(*) FROM channeldb_kv");
        } catch (SQLException locked) {
            connection.close();
            throw locked;
        }
        return connection;
    }

    @Override
    boolean lndRefuses() throws Exception {
        try (Connection connection = runLnd()) {
            return SqlStores.hasTombstone(connection);
        }
    }

    @Override
    void migrate() throws Exception {
        try (Connection connection = runLnd()) {
            Tombstone.write(connection, Optional.of("2025-01-01"));
        }
    }

    private void setState(String state) throws Exception {
        SqlStores.append(lnddir, List.of(key("state")), 1, _ -> Map.entry(key("number"), key(state)));
    }

    private static void assertState(LndDatabase database, String state) throws IOException {
        assertThat(database.channels().bucket("state").orElseThrow().get("number")).contains(key(state));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-wal", "-wal -shm"})
    void aCopyIsReadWithItsWal(String suffixes, @TempDir Path copy) throws Exception {
        try (Connection _ = runLnd()) {
            setState("in the WAL");
            for (String suffix : (" " + suffixes).split(" ")) {
                Sample.write(Path.of(SqlStores.channelFile(copy) + suffix), Files.readAllBytes(Path.of(file + suffix)));
            }
        }
        lnddir = copy;
        Map<Path, String> before = Sample.files(copy);
        try (LndDatabase database = LndDatabase.read(folder())) {
            assertState(database, "in the WAL");
        }
        assertThat(Sample.files(copy)).isEqualTo(before);
        try (LndDatabase database = LndDatabase.lock(folder())) {
            assertState(database, "in the WAL");
        }
    }

    @Test
    void besideARunningLndOneSnapshotIsRead() throws Exception {
        try (Connection _ = runLnd(); LndDatabase database = LndDatabase.read(folder())) {
            setState("later");
            assertState(database, "latest");
        }
    }

    @Test
    void anLndThatStartsAndWritesDuringAReadIsNoticed() throws Exception {
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        LndDatabase database = LndDatabase.read(folder());
        setState("later");
        assertThatIOException().isThrownBy(database::close).withMessageContaining("changed while it was read");
    }

    @Test
    void theTombstoneDoesNotDependOnTheWal(@TempDir Path copy) throws Exception {
        try (LndDatabase database = LndDatabase.lock(folder())) {
            database.disable("a1");
            Sample.write(SqlStores.channelFile(copy), Files.readAllBytes(file));
        }
        file = SqlStores.channelFile(copy);
        assertThat(lndRefuses()).isTrue();
    }

    @Test
    void nativeTablesAreInTheirOwnFile() throws Exception {
        try (LndDatabase database = LndDatabase.read(folder())) {
            assertThat(database.nativeSql()).isEmpty();
        }
        try (Connection connection = SqlStores.connect(file.resolveSibling("lnd.sqlite"))) {
            SqlStores.table(connection, "graph", Sample.content());
        }
        try (LndDatabase database = LndDatabase.read(folder())) {
            assertThat(SqlBucket.root(database.nativeSql().orElseThrow(), "", "graph").bucket("many")).isPresent();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, no such table", "50, truncated or damaged", "20480, truncated or damaged"})
    void aTruncatedFileIsRefused(int length, String cause) throws IOException {
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
        assertThatIOException().isThrownBy(() -> LndDatabase.read(folder()))
                .withMessageContainingAll(file.toString(), cause);
        assertThatIOException().isThrownBy(() -> LndDatabase.lock(folder()))
                .withMessageContainingAll(file.toString(), cause);
    }
}
