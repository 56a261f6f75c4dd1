package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import lnhub.actors.channel.ChannelEntity;
import lnhub.node.Await;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Epoch;
import lnhub.persistence.tables.Identity;
import lnhub.persistence.tables.Processes;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * As {@link JoinedWithRecoverTest}, while the synchronous standby is away: the database answers every question, and
 * shows nobody's heartbeat.
 */
@Tag("proof")
@Timeout(300)
class JoinedWhileCommitsWaitTest {
    private static final ChannelRef CHANNEL = new ChannelRef(Bytes32.fromHex("ab".repeat(32)));

    @TempDir
    private Path folder;
    private final ScheduledExecutorService heartbeats = Executors.newSingleThreadScheduledExecutor();
    private EmbeddedPostgres postgres;
    private HikariDataSource member;
    private HikariDataSource newcomer;

    @BeforeEach
    void runAMember() throws Exception {
        postgres = EmbeddedPostgres.builder().setServerConfig("synchronous_commit", "on").start();
        member = pool();
        newcomer = pool();
        claim(member);
        // Without triggers: they would want its event.
        execute("SET session_replication_role = replica; "
                + "INSERT INTO snapshot (persistence_id, sequence_number, created, snapshot_ser_id, "
                + "snapshot_ser_manifest, snapshot_payload) VALUES ('" + ChannelEntity.persistenceId(CHANNEL)
                + "', 1, 1, 1, '', '')");
        start("a", member, OlderDatabase.REFUSE);
        Processes processes = new Processes(member);
        processes.start("a", "", "akka://hub@10.0.0.1:25520", Processes.DEAD);
        processes.heard("a", Processes.Stage.MEMBER);
        // One that fails does not end them.
        heartbeats.scheduleWithFixedDelay(() -> new FutureTask<>(() -> processes.heard("a", Processes.Stage.MEMBER))
                .run(), 0, 2, TimeUnit.SECONDS);
    }

    @AfterEach
    void close() throws Exception {
        heartbeats.shutdownNow();
        newcomer.close();
        member.close();
        postgres.close();
    }

    /** It may wait, or be refused. */
    @Test
    void itLosesNoChannel() throws Exception {
        commitsWaitFor("absent");
        Await.until("a heartbeat that waits", () ->
                execute("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep'"));
        // What HubNode.run does before it opens the epoch is not held up.
        claim(newcomer);
        FutureTask<Path> joins = new FutureTask<>(() -> start("b", newcomer, OlderDatabase.RECOVER));
        Thread.startVirtualThread(joins);
        Await.holds("its start to end", Duration.ofSeconds(30), joins::isDone);

        commitsWaitFor("");
        Await.until("its start to end", joins::isDone);

        assertThat(Epoch.lost(newcomer)).as("healthy channels that are closed for good").isEmpty();
    }

    @Test
    void oneWithoutAClusterDoesNotTakeTheMembersPlace() throws Exception {
        try (Membership second = new Membership(new Processes(newcomer), "b", "", () -> { })) {
            assertThat(besideASilentMember(second::alone)).hasMessageContaining("another process runs this node");
        }
    }

    @Test
    void norDoesANewerBuild() throws Exception {
        execute("DELETE FROM hub_schema WHERE name >= '026-cluster-version.sql'");
        assertThat(besideASilentMember(() -> claim(newcomer))).hasMessageContaining("an older build runs this node");
    }

    /** @return why the start was refused */
    private Throwable besideASilentMember(ThrowingCallable start) throws Exception {
        heartbeats.close();
        execute("UPDATE hub_process SET heard_at = heard_at - INTERVAL '1 minute'");
        commitsWaitFor("absent");
        FutureTask<Throwable> refusal = new FutureTask<>(() -> catchThrowable(start));
        Thread.startVirtualThread(refusal);
        Await.until("a commit that waits", () ->
                execute("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep'"));
        commitsWaitFor("");
        assertThat(new Processes(member).heard("a", Processes.Stage.MEMBER)).as("the member goes on").isTrue();
        return refusal.get();
    }

    private Path start(String name, DataSource tables, OlderDatabase policy) throws Exception {
        Path data = Files.createDirectory(folder.resolve(name));
        DatabaseEpoch.open(data, tables, policy, _ -> { }).close();
        return data;
    }

    private HikariDataSource pool() {
        String url = "jdbc:postgresql://localhost:" + postgres.getPort() + "/postgres";
        return JournalConfig.dataSource(JournalConfig.postgres(url, "postgres", "postgres").resolve(), 2);
    }

    private static void claim(DataSource tables) throws SQLException {
        Identity.claim(tables, NodeSeed.of(Bytes.fromHex("01".repeat(32))).nodeKey().publicKey(), Bytes32.ZEROES);
    }

    private void commitsWaitFor(String standby) {
        execute("ALTER SYSTEM SET synchronous_standby_names = '" + standby + "'");
        execute("SELECT pg_reload_conf()");
    }

    /** @return whether there is a row in the answer */
    private boolean execute(String sql) {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next();
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
