package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import lnhub.actors.channel.ChannelEntity;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Epoch;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The operator restores last night's backup and says so: {@code hub.journal.older-database = recover} is to mean that
 * nothing is signed or published for the channels it knows.
 */
@Tag("proof")
class RecoverAsToldTest {
    private static final ChannelRef CHANNEL = new ChannelRef(Bytes32.fromHex("ab".repeat(32)));

    @TempDir
    private Path folder;
    private final List<String> told = new ArrayList<>();
    private final ScheduledExecutorService heartbeats = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void endHeartbeats() {
        heartbeats.close();
    }

    /** Another process is a member, and is heard of for as long as the database is there. */
    private void runs(String id, HikariDataSource tables) throws SQLException {
        Processes processes = new Processes(tables);
        processes.start(id, "", "akka://hub@10.0.0.1:25520", Processes.DEAD);
        processes.heard(id, Processes.Stage.MEMBER);
        heartbeats.scheduleWithFixedDelay(() -> {
            try {
                processes.heard(id, Processes.Stage.MEMBER);
            } catch (SQLException closed) {
                throw new IllegalStateException(closed);
            }
        }, 200, 200, TimeUnit.MILLISECONDS);
    }

    private HikariDataSource database() throws SQLException {
        HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2);
        Schema.migrate(tables);
        add(CHANNEL, tables);
        return tables;
    }

    private static void add(ChannelRef channel, HikariDataSource tables) throws SQLException {
        String sql = """
                INSERT INTO "snapshot" ("persistence_id", "sequence_number", "created", "snapshot_ser_id",
                "snapshot_ser_manifest", "snapshot_payload") VALUES (?, 1, 1, 1, '', ?)""";
        try (Connection connection = tables.getConnection();
                PreparedStatement insert = connection.prepareStatement(sql)) {
            insert.setString(1, ChannelEntity.persistenceId(channel));
            insert.setBytes(2, new byte[1]);
            insert.executeUpdate();
        }
    }

    /** The node runs for a while; then its database is replaced by last night's backup. */
    private void runAndRestore(Path data, HikariDataSource tables) throws Exception {
        try (DatabaseEpoch before = DatabaseEpoch.open(data, tables, OlderDatabase.REFUSE, told::add)) {
            for (int i = 0; i < 100; i++) {
                before.advance();
            }
        }
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("UPDATE hub_epoch SET epoch = epoch - 50");
        }
    }

    /**
     * Process a was on the lost machine, and starts in a new folder; b has its own still. Both are told to recover,
     * and a comes first.
     */
    @Test
    void aProcessThatRunsAlreadyHearsThatTheChannelsAreLost() throws Exception {
        Path b = Files.createDirectory(folder.resolve("b"));
        Path freshA = Files.createDirectory(folder.resolve("a"));
        try (HikariDataSource tables = database()) {
            runAndRestore(b, tables);
            try (DatabaseEpoch running = DatabaseEpoch.open(freshA, tables, OlderDatabase.RECOVER, told::add);
                    DatabaseEpoch second = DatabaseEpoch.open(b, tables, OlderDatabase.RECOVER, told::add)) {
                assertThat(second.isLost(CHANNEL)).as("b signs and publishes nothing").isTrue();
                for (int i = 0; i < 10; i++) {
                    running.advance();
                }
                assertThat(running.isLost(CHANNEL) || !told.isEmpty())
                        .as("a knows that the channel is lost, or ends").isTrue();
            }
        }
    }

    /**
     * Told to bring the latest database he starts the old primary, but the URL still leads to the promoted standby.
     * Unless the refusal says so, his word for the one is applied to the other.
     */
    @Test
    void theRefusalNamesTheDatabaseThatHisWordWouldBeAbout() throws Exception {
        Path data = Files.createDirectory(folder.resolve("a"));
        try (HikariDataSource tables = database()) {
            runAndRestore(data, tables);
            assertThat(catchThrowable(() -> DatabaseEpoch.open(data, tables, OlderDatabase.REFUSE, told::add)))
                    .hasMessageContaining(new Processes(tables).url()).hasMessageContaining("shut this one off");
        }
    }

    /** The machine is lost with its data folder. The new one has the mnemonic, the backup, and the operator's word. */
    @Test
    void recoverHoldsInANewDataFolderToo() throws Exception {
        Path lost = Files.createDirectory(folder.resolve("lost"));
        Path fresh = Files.createDirectory(folder.resolve("fresh"));
        try (HikariDataSource tables = database()) {
            runAndRestore(lost, tables);
            try (DatabaseEpoch epoch = DatabaseEpoch.open(fresh, tables, OlderDatabase.RECOVER, told::add)) {
                assertThat(epoch.isLost(CHANNEL)).as("nothing is signed or published").isTrue();
            }
        }
    }

    /** The new machine's first start lacks the setting, and ends before it has read a channel: bitcoind is not up. */
    @Test
    void alsoWhereAStartWasTriedThereWithoutIt() throws Exception {
        Path fresh = Files.createDirectory(folder.resolve("fresh"));
        try (HikariDataSource tables = database()) {
            runAndRestore(Files.createDirectory(folder.resolve("lost")), tables);
            DatabaseEpoch.open(fresh, tables, OlderDatabase.REFUSE, told::add).close();
            try (DatabaseEpoch epoch = DatabaseEpoch.open(fresh, tables, OlderDatabase.RECOVER, told::add)) {
                assertThat(epoch.isLost(CHANNEL)).as("nothing is signed or published").isTrue();
            }
        }
    }

    /** It runs without the setting, as a cluster of one. The operator kills it, and starts it with it at once. */
    @Test
    void alsoRightAfterTheProcessThatRanWithoutItWasKilled() throws Exception {
        Path fresh = Files.createDirectory(folder.resolve("fresh"));
        try (HikariDataSource tables = database()) {
            runAndRestore(Files.createDirectory(folder.resolve("lost")), tables);
            DatabaseEpoch.open(fresh, tables, OlderDatabase.REFUSE, told::add).close();
            Processes processes = new Processes(tables);
            processes.start("killed", "", "akka://hub@10.0.0.1:25520", Processes.DEAD);
            processes.heard("killed", Processes.Stage.MEMBER);
            try (DatabaseEpoch epoch = DatabaseEpoch.open(fresh, tables, OlderDatabase.RECOVER, told::add)) {
                assertThat(epoch.isLost(CHANNEL)).as("nothing is signed or published").isTrue();
            }
        }
    }

    /** The backup is fresh, and the clock of the machine that it is restored on is behind that of the lost one. */
    @Test
    void alsoWhereTheLastHeartbeatOfADeadProcessLiesInTheFuture() throws Exception {
        Path fresh = Files.createDirectory(folder.resolve("fresh"));
        try (HikariDataSource tables = database()) {
            runAndRestore(Files.createDirectory(folder.resolve("lost")), tables);
            Processes processes = new Processes(tables);
            processes.start("dead", "", "akka://hub@10.0.0.1:25520", Processes.DEAD);
            processes.heard("dead", Processes.Stage.MEMBER);
            try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
                statement.execute("UPDATE hub_process SET heard_at = heard_at + INTERVAL '1' HOUR");
            }
            try (DatabaseEpoch epoch = DatabaseEpoch.open(fresh, tables, OlderDatabase.RECOVER, told::add)) {
                assertThat(epoch.isLost(CHANNEL)).as("nothing is signed or published").isTrue();
            }
        }
    }

    /** Two new machines run without the setting. With it they are started again in turn, and then both at once. */
    @Test
    void alsoAfterAStartWithItThatGaveUpNothing() throws Exception {
        Path fresh = Files.createDirectory(folder.resolve("fresh"));
        try (HikariDataSource tables = database()) {
            runAndRestore(Files.createDirectory(folder.resolve("lost")), tables);
            DatabaseEpoch.open(fresh, tables, OlderDatabase.REFUSE, told::add).close();
            runs("b", tables);
            DatabaseEpoch.open(fresh, tables, OlderDatabase.RECOVER, told::add).close();
            new Processes(tables).gone("b");
            try (DatabaseEpoch epoch = DatabaseEpoch.open(fresh, tables, OlderDatabase.RECOVER, told::add)) {
                assertThat(epoch.isLost(CHANNEL)).as("nothing is signed or published").isTrue();
            }
        }
    }

    /** A supervisor has started it again and again. Later the setting is forgotten, and there is a new channel. */
    @Test
    void howeverOftenThatWasAndOnlyOnce() throws Exception {
        Path fresh = Files.createDirectory(folder.resolve("fresh"));
        try (HikariDataSource tables = database()) {
            runAndRestore(Files.createDirectory(folder.resolve("lost")), tables);
            for (int starts = 0; starts < 2; starts++) {
                try (DatabaseEpoch tried = DatabaseEpoch.open(fresh, tables, OlderDatabase.REFUSE, told::add)) {
                    tried.advance();
                }
            }
            DatabaseEpoch.open(fresh, tables, OlderDatabase.RECOVER, told::add).close();
            add(new ChannelRef(Bytes32.fromHex("cd".repeat(32))), tables);
            DatabaseEpoch.open(fresh, tables, OlderDatabase.RECOVER, told::add).close();

            assertThat(Epoch.lost(tables)).containsExactly(ChannelEntity.persistenceId(CHANNEL));
        }
    }

    /** The node was recovered on a new machine, and has a new channel. Then one of its old machines is back. */
    @ParameterizedTest
    @EnumSource(names = {"REFUSE", "RECOVER"})
    void whatWasDecidedInANewFolderHoldsForAProcessThatComesBackLater(OlderDatabase policy) throws Exception {
        Path b = Files.createDirectory(folder.resolve("b"));
        Path freshA = Files.createDirectory(folder.resolve("a"));
        ChannelRef opened = new ChannelRef(Bytes32.fromHex("cd".repeat(32)));
        try (HikariDataSource tables = database()) {
            runAndRestore(b, tables);
            try (DatabaseEpoch running = DatabaseEpoch.open(freshA, tables, OlderDatabase.RECOVER, told::add)) {
                runs("a", tables);
                add(opened, tables);

                Throwable refused = catchThrowable(() -> DatabaseEpoch.open(b, tables, policy, told::add).close());
                running.advance();

                assertThat(Epoch.lost(tables)).containsExactly(ChannelEntity.persistenceId(CHANNEL));
                assertThat(told).as("why the process that runs ends").isEmpty();
                assertThat(refused).isNull();
            }
        }
    }

    /** The same where b has found the older database, and has marked it. A year ago another one was trusted. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itHoldsTheSecondTimeToo(boolean onceBefore) throws Exception {
        Path b = Files.createDirectory(folder.resolve("b"));
        Path freshA = Files.createDirectory(folder.resolve("a"));
        try (HikariDataSource tables = database()) {
            if (onceBefore) {
                runAndRestore(b, tables);
                DatabaseEpoch.open(b, tables, OlderDatabase.TRUST, told::add).close();
            }
            runAndRestore(b, tables);
            assertThat(catchThrowable(() -> DatabaseEpoch.open(b, tables, OlderDatabase.REFUSE, told::add)))
                    .hasMessageContaining("older backup");
            try (DatabaseEpoch running = DatabaseEpoch.open(freshA, tables, OlderDatabase.RECOVER, told::add)) {
                runs("a", tables);
                add(new ChannelRef(Bytes32.fromHex("cd".repeat(32))), tables);

                DatabaseEpoch.open(b, tables, OlderDatabase.RECOVER, told::add).close();
                running.advance();

                assertThat(Epoch.lost(tables)).containsExactly(ChannelEntity.persistenceId(CHANNEL));
                assertThat(told).as("why the process that runs ends").isEmpty();
            }
        }
    }

    /** The database is lost for good: a goes on with an empty one, to restore its channels from their backup. */
    @Test
    void itHoldsForAnEmptyDatabaseToo() throws Exception {
        Path b = Files.createDirectory(folder.resolve("b"));
        Path freshA = Files.createDirectory(folder.resolve("a"));
        try (HikariDataSource tables = database()) {
            runAndRestore(b, tables);
            try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
                statement.execute("DELETE FROM hub_epoch; DELETE FROM \"snapshot\"");
            }
            try (DatabaseEpoch running = DatabaseEpoch.open(freshA, tables, OlderDatabase.RECOVER, told::add)) {
                runs("a", tables);
                add(new ChannelRef(Bytes32.fromHex("cd".repeat(32))), tables);

                DatabaseEpoch.open(b, tables, OlderDatabase.RECOVER, told::add).close();
                running.advance();

                assertThat(Epoch.lost(tables)).as("channels that were opened since, and are closed").isEmpty();
                assertThat(told).as("why the process that runs ends").isEmpty();
            }
        }
    }

    /** The only backup is of the node's first day, before it had a channel: as good as empty, but it has an epoch. */
    @Test
    void andForABackupThatKnowsNoChannel() throws Exception {
        Path b = Files.createDirectory(folder.resolve("b"));
        Path freshA = Files.createDirectory(folder.resolve("a"));
        try (HikariDataSource tables = database()) {
            runAndRestore(b, tables);
            try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
                statement.execute("DELETE FROM \"snapshot\"");
            }
            try (DatabaseEpoch running = DatabaseEpoch.open(freshA, tables, OlderDatabase.RECOVER, told::add)) {
                runs("a", tables);
                add(new ChannelRef(Bytes32.fromHex("cd".repeat(32))), tables);

                DatabaseEpoch.open(b, tables, OlderDatabase.RECOVER, told::add).close();
                running.advance();

                assertThat(Epoch.lost(tables)).as("channels that were opened since, and are closed").isEmpty();
                assertThat(told).as("why the process that runs ends").isEmpty();
            }
        }
    }

    /** Both machines are new and start together. The one that was not told to recover is no member yet. */
    @Test
    void aProcessThatStillStartsReadsNoChannelThatIsLostMeanwhile() throws Exception {
        Path freshA = Files.createDirectory(folder.resolve("a"));
        Path freshB = Files.createDirectory(folder.resolve("b"));
        try (HikariDataSource tables = database()) {
            runAndRestore(Files.createDirectory(folder.resolve("lost")), tables);
            try (DatabaseEpoch starting = DatabaseEpoch.open(freshB, tables, OlderDatabase.REFUSE, told::add)) {
                DatabaseEpoch.open(freshA, tables, OlderDatabase.RECOVER, told::add).close();
                starting.advance();

                assertThat(starting.isLost(CHANNEL) || !told.isEmpty())
                        .as("b knows that the channel is lost, or ends").isTrue();
            }
        }
    }

    /** Process b has been off for a day when the machine with a and the database is lost. The backup is younger. */
    @Test
    void recoverHoldsInTheFolderOfAProcessThatWasOffWhenTheBackupWasMade() throws Exception {
        assertThat(isLostAfterOthersWentOn(8_640)).as("nothing is signed or published").isTrue();
    }

    @Test
    void whoWasNotTheLastToStopLosesNoChannel() throws Exception {
        assertThat(isLostAfterOthersWentOn(30)).isFalse();
    }

    private boolean isLostAfterOthersWentOn(int epochs) throws Exception {
        Path b = Files.createDirectory(folder.resolve("b"));
        try (HikariDataSource tables = database()) {
            DatabaseEpoch.open(b, tables, OlderDatabase.REFUSE, told::add).close();
            try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
                statement.execute("UPDATE hub_epoch SET epoch = epoch + " + epochs);
            }
            try (DatabaseEpoch epoch = DatabaseEpoch.open(b, tables, OlderDatabase.RECOVER, told::add)) {
                return epoch.isLost(CHANNEL);
            }
        }
    }
}
