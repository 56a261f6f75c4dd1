package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import lnhub.actors.channel.ChannelEntity;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new data folder is told to recover while a member runs. That one's epoch does not advance any more, as if it were
 * killed before it is due; its heartbeats go on, here for longer than the ten seconds that they could.
 */
@Tag("proof")
@Timeout(300)
class RestoredUnderAMemberTest {
    private static final ChannelRef CHANNEL = new ChannelRef(Bytes32.fromHex("ab".repeat(32)));

    @TempDir
    private Path folder;
    private HikariDataSource tables;
    private ActorSystem system;
    private Membership member;

    @BeforeEach
    void runAMember() throws Exception {
        tables = JournalConfig.dataSource(JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 4);
        Schema.migrate(tables);
        execute("""
                INSERT INTO "snapshot" ("persistence_id", "sequence_number", "created", "snapshot_ser_id",
                "snapshot_ser_manifest", "snapshot_payload") VALUES ('%s', 1, 1, 1, '', X'00')"""
                .formatted(ChannelEntity.persistenceId(CHANNEL)));
        system = ActorSystem.create("hub", ConfigFactory.parseString("""
                akka.loglevel = WARNING
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.cluster.jmx.enabled = off
                akka.coordinated-shutdown.run-by-actor-system-terminate = off
                """).withFallback(ConfigFactory.load()));
        member = new Membership(new Processes(tables), "a", "", () -> { });
        try (DatabaseEpoch epoch = open("a", OlderDatabase.REFUSE)) {
            member.vouchBy(epoch);
            member.inCluster(system);
            member.join(system);
            for (int i = 0; i < 100; i++) {
                epoch.advance();
            }
        }
    }

    @AfterEach
    void close() throws Exception {
        member.close();
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        tables.close();
    }

    private DatabaseEpoch open(String name, OlderDatabase policy) throws Exception {
        return DatabaseEpoch.open(Files.createDirectory(folder.resolve(name)), tables, policy, _ -> { });
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void itsHeartbeatsDoNotVouchForABackupThatHasTakenTheDatabasesPlace() throws Exception {
        // Between two heartbeats: each goes to one database.
        synchronized (member) {
            execute("UPDATE hub_epoch SET epoch = epoch - 50");
        }
        try (DatabaseEpoch joining = open("b", OlderDatabase.RECOVER)) {
            assertThat(joining.isLost(CHANNEL)).as("nothing is signed or published").isTrue();
        }
    }

    @Test
    void theyDoForTheLatestOne() throws Exception {
        try (DatabaseEpoch joining = open("b", OlderDatabase.RECOVER)) {
            assertThat(joining.isLost(CHANNEL)).as("a healthy channel is closed for good").isFalse();
        }
    }
}
