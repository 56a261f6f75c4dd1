package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import lnhub.actors.messages.Entities;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Epoch;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process is added to a cluster. Its first start lacks {@code hub.journal}, and so has an embedded database: its
 * folder knows that one's epoch when the setting is put right, and nothing of the node's.
 */
class TriedOutFolderTest {
    @TempDir
    private Path folder;
    private final List<String> told = new ArrayList<>();

    @Test
    void itIsRefusedAndTheOthersGoOn() throws Exception {
        try (HikariDataSource shared = database("member"); HikariDataSource embedded = database("added")) {
            Throwable refused;
            try (DatabaseEpoch member = open("member", shared, OlderDatabase.REFUSE)) {
                open("added", embedded, OlderDatabase.REFUSE).close();
                refused = catchThrowable(() -> open("added", shared, OlderDatabase.REFUSE).close());
                member.advance();
            }
            assertThat(told).as("why the member ends").isEmpty();
            assertThatCode(() -> open("member", shared, OlderDatabase.REFUSE).close()).as("its next start")
                    .doesNotThrowAnyException();
            assertThat(refused).hasMessageContaining("another database");
        }
    }

    /** The node has gone on with an empty database, so whatever is left of the first one is old. */
    @Test
    void aFolderThatWasRecoveredStillEndsWhoeverRunsOnTheFormerDatabase() throws Exception {
        try (HikariDataSource former = database("fresh"); HikariDataSource empty = database("recovered")) {
            open("recovered", former, OlderDatabase.REFUSE).close();
            open("recovered", empty, OlderDatabase.RECOVER).close();
            try (DatabaseEpoch fresh = open("fresh", former, OlderDatabase.REFUSE)) {
                assertThatThrownBy(() -> open("recovered", former, OlderDatabase.REFUSE).close())
                        .hasMessageContaining("older backup");
                fresh.advance();
            }
            assertThat(told).as("why the other one ends").hasSize(1);
        }
    }

    @Test
    void toldToRecoverItGivesUpNothingBesideAMember() throws Exception {
        assertMemberGoesOn(OlderDatabase.REFUSE);
    }

    /** The word was in its settings from the beginning, so the embedded database counts as recovered. */
    @Test
    void norWhenItWasToldSoAtItsFirstStartToo() throws Exception {
        assertMemberGoesOn(OlderDatabase.RECOVER);
    }

    private void assertMemberGoesOn(OlderDatabase atFirst) throws Exception {
        try (HikariDataSource shared = database("member"); HikariDataSource embedded = database("added");
                DatabaseEpoch member = open("member", shared, OlderDatabase.REFUSE);
                ScheduledExecutorService heart = Executors.newSingleThreadScheduledExecutor()) {
            execute(shared, """
                    INSERT INTO "snapshot" ("persistence_id", "sequence_number", "created", "snapshot_ser_id",
                    "snapshot_ser_manifest", "snapshot_payload") VALUES ('%s|ab', 1, 1, 1, '', X'00')"""
                    .formatted(Entities.CHANNEL.name()));
            Processes processes = new Processes(shared);
            processes.start("a", "", "akka://hub@10.0.0.1:25520", Processes.DEAD);
            processes.heard("a", Processes.Stage.MEMBER);
            heart.scheduleWithFixedDelay(() -> assertThatCode(() -> processes.heard("a", Processes.Stage.MEMBER))
                    .doesNotThrowAnyException(), 0, 100, TimeUnit.MILLISECONDS);
            open("added", embedded, atFirst).close();
            Throwable refused = catchThrowable(() -> open("added", shared, OlderDatabase.RECOVER).close());
            member.advance();
            assertThat(Epoch.lost(shared)).as("channels that are closed for good").isEmpty();
            assertThat(told).as("why the member ends").isEmpty();
            assertThat(refused).hasMessageContaining("another database");
        }
    }

    /** Its start ends before the members are asked: bitcoind does not answer, or it is stopped to be put right. */
    @Test
    void aStartOnACopyThatNeverJoinedDoesNotEndTheNode() throws Exception {
        try (HikariDataSource shared = database("member"); HikariDataSource copy = database("added");
                DatabaseEpoch member = open("member", shared, OlderDatabase.REFUSE)) {
            execute(shared, "SCRIPT TO '" + folder.resolve("dump") + "'");
            execute(copy, "DROP ALL OBJECTS; RUNSCRIPT FROM '" + folder.resolve("dump") + "'");
            try (Membership starting = new Membership(new Processes(copy), "b", "", () -> { });
                    DatabaseEpoch epoch = open("added", copy, OlderDatabase.REFUSE)) {
                starting.vouchBy(epoch);
            }
            Throwable refused = catchThrowable(() -> open("added", shared, OlderDatabase.REFUSE).close());
            member.advance();
            assertThat(told).as("why the member ends, after: " + refused).isEmpty();
            assertThat(refused).isNull();
        }
    }

    @Test
    void aStartThatNeverJoinedStillRecognisesAnOlderDatabaseAfterwards() throws Exception {
        try (HikariDataSource shared = database("member")) {
            try (DatabaseEpoch ran = open("member", shared, OlderDatabase.REFUSE)) {
                execute(shared, "SCRIPT TO '" + folder.resolve("dump") + "'");
                ran.advance();
            }
            try (Membership starting = new Membership(new Processes(shared), "b", "", () -> { });
                    DatabaseEpoch epoch = open("member", shared, OlderDatabase.REFUSE)) {
                starting.vouchBy(epoch);
            }

            execute(shared, "DROP ALL OBJECTS; RUNSCRIPT FROM '" + folder.resolve("dump") + "'");
            assertThatThrownBy(() -> open("member", shared, OlderDatabase.REFUSE).close())
                    .hasMessageContaining("older backup");
        }
    }

    /** There are more of them than the database keeps rows of brief runs. */
    @Test
    @Tag("proof")
    void startsThatNeverJoinDoNotMakeTheDatabaseAnOlderOne() throws Exception {
        try (HikariDataSource shared = database("member")) {
            open("member", shared, OlderDatabase.REFUSE).close();
            for (int start = 0; start < 1_001; start++) {
                try (DatabaseEpoch epoch = open("member", shared, OlderDatabase.REFUSE)) {
                    epoch.withdrawUnlessEvidence();
                }
            }
            assertThatCode(() -> open("member", shared, OlderDatabase.REFUSE).close()).doesNotThrowAnyException();
        }
    }

    private static void execute(HikariDataSource tables, String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private DatabaseEpoch open(String name, HikariDataSource tables, OlderDatabase policy) throws Exception {
        return DatabaseEpoch.open(folder.resolve(name), tables, policy, told::add);
    }

    private HikariDataSource database(String name) throws Exception {
        HikariDataSource tables = JournalConfig.dataSource(JournalConfig.h2(Files.createDirectory(folder.resolve(name)))
                .withFallback(ConfigFactory.load()).resolve(), 2);
        Schema.migrate(tables);
        return tables;
    }
}
