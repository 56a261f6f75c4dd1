package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import lnhub.actors.channel.ChannelEntity;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of a node's two machines is replaced, and the new one has {@code hub.journal.older-database = recover}, as a new
 * data folder wants it where a backup was restored. Here none was: the other process has run all the while.
 */
@Tag("ci")
class JoinedWithRecoverTest {
    private static final ChannelRef CHANNEL = new ChannelRef(Bytes32.fromHex("ab".repeat(32)));

    @TempDir
    private Path folder;
    private final List<String> told = new ArrayList<>();

    private void addChannel(HikariDataSource tables) throws Exception {
        String sql = """
                INSERT INTO "snapshot" ("persistence_id", "sequence_number", "created", "snapshot_ser_id",
                "snapshot_ser_manifest", "snapshot_payload") VALUES (?, 1, 1, 1, '', ?)""";
        try (Connection connection = tables.getConnection();
                PreparedStatement insert = connection.prepareStatement(sql)) {
            insert.setString(1, ChannelEntity.persistenceId(CHANNEL));
            insert.setBytes(2, new byte[1]);
            insert.executeUpdate();
        }
    }

    @Test
    void whoJoinsAProcessThatRunsLosesNoChannel() throws Exception {
        assertNoneIsLost(0);
    }

    /** Whoever was to start meanwhile has waited for the database too, and asks before the other one is heard of. */
    @Test
    void norDoesOneThatJoinsRightAfterAnOutageOfTheDatabase() throws Exception {
        assertNoneIsLost(20);
    }

    /** Its machine swaps, or is paused, between two looks at the other one, whose heartbeats go on. */
    @Tag("proof")
    @Test
    void norDoesOneThatIsFrozenWhileItListens() throws Exception {
        assertNoneIsLost(0, JoinedWithRecoverTest::frozenAtItsSecondLook);
    }

    private static DataSource frozenAtItsSecondLook(DataSource tables) {
        return beforeItsSecondLook(tables, () -> {
            for (int beats = 0; beats < 10; beats++) {
                new Processes(tables).heard("a", Processes.Stage.MEMBER);
                new CompletableFuture<>().completeOnTimeout(null, 2, TimeUnit.SECONDS).join();
            }
            return null;
        });
    }

    /** Two connections are for the epoch, then one for each look. */
    private static DataSource beforeItsSecondLook(DataSource tables, Callable<?> happens) {
        AtomicInteger asked = new AtomicInteger();
        return (DataSource) Proxy.newProxyInstance(DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class},
                (_, method, arguments) -> {
                    if (asked.incrementAndGet() == 4) {
                        happens.call();
                    }
                    return method.invoke(tables, arguments);
                });
    }

    private void assertNoneIsLost(int outageSeconds) throws Exception {
        assertNoneIsLost(outageSeconds, UnaryOperator.identity());
    }

    private void assertNoneIsLost(int outageSeconds, UnaryOperator<DataSource> way) throws Exception {
        Path a = Files.createDirectory(folder.resolve("a"));
        Path fresh = Files.createDirectory(folder.resolve("b"));
        try (HikariDataSource tables = JournalConfig.dataSource(
                JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 2)) {
            Schema.migrate(tables);
            addChannel(tables);
            Processes processes = new Processes(tables);
            processes.start("a", "", "akka://hub@10.0.0.1:25520", Duration.ofSeconds(10));
            processes.heard("a", Processes.Stage.MEMBER);
            // HubNode.run opens the epoch before inCluster() lists the new process: only a is in the table.
            try (DatabaseEpoch running = DatabaseEpoch.open(a, tables, OlderDatabase.REFUSE, told::add)) {
                CompletableFuture<Void> listens = new CompletableFuture<>();
                CompletableFuture<Boolean> heard = hearAgainAfter(outageSeconds, tables, listens);
                DataSource watched = beforeItsSecondLook(way.apply(tables), () -> listens.complete(null));
                try (DatabaseEpoch joining = DatabaseEpoch.open(fresh, watched, OlderDatabase.RECOVER, told::add)) {
                    assertThat(running.isLost(CHANNEL)).isFalse();
                    assertThat(joining.isLost(CHANNEL)).as("a healthy channel is closed for good").isFalse();
                } finally {
                    listens.complete(null);
                    heard.join();
                }
            }
        }
    }

    /** The next heartbeat comes a second after the newcomer has begun to listen: an earlier one would not count. */
    private static CompletableFuture<Boolean> hearAgainAfter(int outageSeconds, HikariDataSource tables,
            CompletableFuture<Void> listens) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("UPDATE hub_process SET heard_at = heard_at - INTERVAL '" + outageSeconds + "' SECOND");
        }
        return listens.thenApplyAsync(_ -> {
            try {
                return new Processes(tables).heard("a", Processes.Stage.MEMBER);
            } catch (SQLException failed) {
                throw new CompletionException(failed);
            }
        }, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Thread::startVirtualThread));
    }
}
