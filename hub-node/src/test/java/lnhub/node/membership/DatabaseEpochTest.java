package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Epoch;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An older database is recognised, also one that takes the place of the latest under a running node. */
@Tag("ci")
class DatabaseEpochTest {
    @TempDir
    private Path folder;
    private final List<String> told = new ArrayList<>();

    private void assertFoundAtStart(int lacking, boolean runsOn) throws Exception {
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2)) {
            Schema.migrate(tables);
            try (DatabaseEpoch running = DatabaseEpoch.open(folder, tables, OlderDatabase.REFUSE, told::add)) {
                for (int i = 0; i < 10; i++) {
                    running.advance();
                }
                // The primary is lost; the replica that takes over lacks what came last.
                try (Connection connection = tables.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("UPDATE hub_epoch SET epoch = epoch - " + lacking);
                }
                if (runsOn) {
                    assertThat(told).isEmpty();
                    running.advance();
                    assertThat(told).as("why it stops").hasSize(1);
                }
            }
            assertThatThrownBy(() -> DatabaseEpoch.open(folder, tables, OlderDatabase.REFUSE, told::add).close(),
                    "how the next start ends").isInstanceOf(IllegalStateException.class);
        }
    }

    /** A member leaves its channels to the others by that. */
    @Test
    void itIsSilentFromItsLastAdvanceOn() throws Exception {
        HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2);
        Schema.migrate(tables);
        try (DatabaseEpoch running = DatabaseEpoch.open(folder, tables, OlderDatabase.REFUSE, told::add)) {
            long before = System.nanoTime();
            running.advance();
            assertThat(running.silent().toNanos()).isLessThanOrEqualTo(System.nanoTime() - before);
            tables.close();
            long closed = System.nanoTime();
            running.advance();
            assertThat(System.nanoTime() - closed).isLessThanOrEqualTo(running.silent().toNanos());
        }
    }

    /** Which of a cluster's processes has seen what the older database lacks is chance: it tells the others. */
    @Test
    void whatOneProcessFindsEndsAllAndHoldsForWhoeverStarts() throws Exception {
        List<Path> folders = List.of(Files.createDirectory(folder.resolve("a")),
                Files.createDirectory(folder.resolve("b")), Files.createDirectory(folder.resolve("new")));
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2)) {
            Schema.migrate(tables);
            try (DatabaseEpoch a = DatabaseEpoch.open(folders.get(0), tables, OlderDatabase.REFUSE, told::add);
                    DatabaseEpoch b = DatabaseEpoch.open(folders.get(1), tables, OlderDatabase.REFUSE, told::add)) {
                try (Connection connection = tables.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("UPDATE hub_epoch SET epoch = epoch - 1");
                }
                b.advance();
                assertThat(told).as("b has seen more").hasSize(1);
                a.advance();
                assertThat(told).as("a has not").hasSize(2);
            }
            for (Path each : folders) {
                assertThatThrownBy(() -> DatabaseEpoch.open(each, tables, OlderDatabase.REFUSE, told::add).close())
                        .as("how a start in " + each + " ends").isInstanceOf(IllegalStateException.class);
            }
            DatabaseEpoch.open(folders.get(1), tables, OlderDatabase.TRUST, told::add).close();
            DatabaseEpoch.open(folders.get(2), tables, OlderDatabase.REFUSE, told::add).close();
        }
    }

    /**
     * Two sites are parted: a goes on with the primary for an hour, while b and the standby hear nothing. Then the
     * standby takes over, and a comes back when b has run for as long.
     */
    @Test
    void anHourThatOnlyAnAbsentProcessHasSeenIsMissedWhenThatComesBack() throws Exception {
        Path a = Files.createDirectory(folder.resolve("a"));
        Path b = Files.createDirectory(folder.resolve("b"));
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2)) {
            Schema.migrate(tables);
            DatabaseEpoch.open(b, tables, OlderDatabase.REFUSE, told::add).close();
            long standby = Epoch.current(tables);
            runForAnHour(a, tables);
            try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
                statement.execute("UPDATE hub_epoch SET epoch = " + standby);
            }
            runForAnHour(b, tables);
            assertThatThrownBy(() -> DatabaseEpoch.open(a, tables, OlderDatabase.REFUSE, told::add).close(),
                    "how a's start ends").isInstanceOf(IllegalStateException.class);
        }
    }

    /** No channel is news, and the epoch is high enough: the operator's word must be recorded all the same. */
    @ParameterizedTest
    @EnumSource(names = {"RECOVER", "TRUST"})
    void theOperatorDecidesOnADatabaseThatOthersHaveGoneOnWith(OlderDatabase policy) throws Exception {
        Path a = Files.createDirectory(folder.resolve("a"));
        Path b = Files.createDirectory(folder.resolve("b"));
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2)) {
            Schema.migrate(tables);
            DatabaseEpoch.open(a, tables, OlderDatabase.REFUSE, told::add).close();
            try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
                statement.execute("DELETE FROM hub_epoch");
            }
            try (DatabaseEpoch running = DatabaseEpoch.open(b, tables, OlderDatabase.REFUSE, told::add)) {
                running.advance();
                DatabaseEpoch.open(a, tables, policy, told::add).close();
                running.advance();
                assertThat(told).singleElement().asString().contains("was told to go on");
            }
            DatabaseEpoch.open(b, tables, OlderDatabase.REFUSE, told::add).close();
            DatabaseEpoch.open(a, tables, OlderDatabase.REFUSE, told::add).close();
        }
    }

    @Test
    void theFileOfABuildThatNamedNoRunStillCounts() throws Exception {
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2)) {
            Schema.migrate(tables);
            DatabaseEpoch.open(folder, tables, OlderDatabase.REFUSE, told::add).close();
            Files.writeString(folder.resolve("epoch"), "1");
            DatabaseEpoch.open(folder, tables, OlderDatabase.REFUSE, told::add).close();
            Files.writeString(folder.resolve("epoch"), "3");
            assertThatThrownBy(() -> DatabaseEpoch.open(folder, tables, OlderDatabase.REFUSE, told::add).close())
                    .hasMessageContaining("older backup");
        }
    }

    private void runForAnHour(Path data, HikariDataSource tables) throws Exception {
        try (DatabaseEpoch running = DatabaseEpoch.open(data, tables, OlderDatabase.REFUSE, told::add)) {
            for (int i = 0; i < 360; i++) {
                running.advance();
            }
        }
    }

    /** Without it an older database would pass for the latest. */
    @Test
    void anEpochThatCannotBeReadIsNotTakenForNone() throws Exception {
        Files.createSymbolicLink(folder.resolve("epoch"), folder.resolve("epoch"));
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2)) {
            Schema.migrate(tables);
            assertThatThrownBy(() -> DatabaseEpoch.open(folder, tables, OlderDatabase.REFUSE, told::add).close())
                    .isInstanceOf(IOException.class);
            assertThat(folder.resolve("epoch")).isSymbolicLink();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void anOlderDatabaseIsFoundAtStart(int lacking) throws Exception {
        assertFoundAtStart(lacking, false);
    }

    /** That the running node has noticed must not make the older one pass for the latest. */
    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void aFailoverToAnOlderDatabaseUnderARunningNodeIsFound(int lacking) throws Exception {
        assertFoundAtStart(lacking, true);
    }
}
