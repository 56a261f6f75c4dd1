package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A supervisor starts a process again and again: the rows of its starts do not pile up, and those of others stay. */
class CrashLoopTest {
    private static final int KEPT = 1_000;
    private static final int HOUR = 360;

    @TempDir
    private Path folder;
    private final List<String> told = new ArrayList<>();
    private HikariDataSource tables;

    @BeforeEach
    void open() throws SQLException {
        tables = JournalConfig.dataSource(JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2);
        Schema.migrate(tables);
    }

    @AfterEach
    void close() {
        tables.close();
    }

    @Tag("proof")
    @Test
    void theTableStopsGrowingAndWhoWasOffMeanwhileStarts() throws Exception {
        run("off", 0);
        copy("off", "early copy");
        run("early copy", 0);
        run("off", 1);
        run("looping", HOUR);
        copy("looping", "backup");
        for (int start = 0; start < KEPT + 10; start++) {
            run("looping", 0);
        }
        int rows = rows();
        for (int start = 0; start < 10; start++) {
            run("looping", start % 3);
        }

        assertThat(rows()).isEqualTo(rows).isLessThan(KEPT + 10);
        for (String name : List.of("off", "early copy", "backup", "looping")) {
            run(name, 1);
        }
    }

    /** The disk is full, say: the database has the start and the file has not. */
    @Test
    void norDoStartsPileUpThatCannotWriteTheirFile() throws Exception {
        run("a", 0);
        for (int start = 0; start < 3; start++) {
            assertThatThrownBy(() -> start(folder.resolve("missing"))).isInstanceOf(IOException.class);
        }
        assertThat(count("id > 1")).as("rows that stay for good").isEqualTo(1);
    }

    @Test
    void aCopyThatStartsDoesNotEndItsOriginalNorTakeItsRow() throws Exception {
        try (DatabaseEpoch original = start(Files.createDirectory(folder.resolve("a")))) {
            copy("a", "at once");
            copy("a", "later");
            run("at once", 0);
            original.advance();
        }
        run("later", 0);
        assertThat(told).isEmpty();
        assertThat(count("id > 1")).as("rows that stay for good").isEqualTo(3);
    }

    @Test
    void theStartsOfACopyDoNotMakeUpForThoseOfItsOriginal() throws Exception {
        run("a", 0);
        copy("a", "b");
        execute("CREATE TABLE backup AS SELECT * FROM hub_epoch");
        run("a", 0);
        execute("DELETE FROM hub_epoch; INSERT INTO hub_epoch SELECT * FROM backup");
        for (int start = 0; start < 3; start++) {
            run("b", 0);
        }
        assertThatThrownBy(() -> run("a", 0)).hasMessageContaining("older backup");
    }

    private DatabaseEpoch start(Path data) throws IOException, SQLException {
        return DatabaseEpoch.open(data, tables, OlderDatabase.REFUSE, told::add);
    }

    private void run(String name, int epochs) throws IOException, SQLException {
        try (DatabaseEpoch running = start(Files.createDirectories(folder.resolve(name)))) {
            for (int i = 0; i < epochs; i++) {
                running.advance();
            }
        }
        assertThat(told).isEmpty();
    }

    private void copy(String from, String to) throws IOException {
        Files.copy(folder.resolve(from).resolve("epoch"), Files.createDirectory(folder.resolve(to)).resolve("epoch"));
    }

    private int rows() throws SQLException {
        return count("TRUE");
    }

    private int count(String which) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM hub_epoch WHERE " + which)) {
            row.next();
            return row.getInt(1);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
