package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.messages.ChannelCommand;
import lnhub.node.config.NodeConfig;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The database is lost, the node waits for it, and last night's backup takes its place. A channel whose append has
 * failed meanwhile is read again at once, while the epoch is looked at every ten seconds.
 */
@Tag("proof")
@Timeout(300)
class RestoredUnderRunningNodeIT {
    private static final long CAPACITY_SAT = 2_000_000;
    private static final int BLOCKS_A_DAY = 144;

    @TempDir
    private Path folder;

    private static long execute(EmbeddedPostgres postgres, String sql) {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet row = statement.getResultSet();
                row.next();
                return row.getLong(1);
            }
            return statement.getUpdateCount();
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    /** @return the row of the journal with which the hub has signed its HTLC */
    private static long pay(EmbeddedPostgres postgres, HubNode hub, HubNode alice) {
        long before = execute(postgres, "SELECT max(ordering) FROM event_journal");
        TestPayments.requirePaid(hub, alice, 10_000_000, List.of());
        Await.until("the payment to leave no trace", () -> Balances.of(hub).atRest() && Balances.of(alice).atRest());
        return execute(postgres, "SELECT min(ordering) FROM event_journal WHERE persistence_id LIKE 'channel|%' "
                + "AND ordering > " + before);
    }

    /** Just after the node has looked at the epoch. */
    private static void restore(EmbeddedPostgres postgres, long lastRow) {
        long epoch = execute(postgres, "SELECT MAX(epoch) FROM hub_epoch");
        Await.until("the next epoch", () -> execute(postgres, "SELECT MAX(epoch) FROM hub_epoch") > epoch);
        execute(postgres, "DELETE FROM event_journal WHERE ordering > " + lastRow + "; UPDATE hub_epoch SET epoch = 0");
    }

    private static CompletableFuture<ChannelCommand.Snapshot> readAgain(HubNode hub) {
        ChannelRef ref = hub.assembly().actors().directory().seen().iterator().next().ref();
        // It stops, as when an append has failed.
        hub.assembly().actors().entities().channel(ref).tell(new ChannelCommand.Vanish());
        Await.until("the channel to stop", () -> Balances.live(hub).isEmpty());
        return hub.assembly().actors().entities().channel(ref).ask(ChannelCommand.Query::new, Duration.ofSeconds(5))
                .toCompletableFuture();
    }

    @Test
    void aChannelThatIsReadFromABackupPublishesNothing() throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder)) {
            HubNode alice = network.start("alice");
            network.fund(alice, 1);
            HubNode hub = Await.get(HubNode.start(NodeConfig.read(
                    network.configure("hub", DurablePostgres.journal(postgres)))));
            network.connect(alice, hub.nodeId(), hub.lightningAddress());
            OutPoint funding = network.open(alice, hub.nodeId(), CAPACITY_SAT, CAPACITY_SAT * 1000 / 2);
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(hub, 1);
            network.awaitUsable(alice, 1);
            pay(postgres, hub, alice);
            long backup = pay(postgres, hub, alice);
            network.stop(alice);
            network.mine(BLOCKS_A_DAY);

            restore(postgres, backup);
            readAgain(hub).handle((read, notRead) -> read).join();
            CompletableFuture<Void> ended = hub.terminated().toCompletableFuture();
            Await.until("the node to end", () -> {
                network.mine(1);
                return Await.holds("the end", Duration.ofSeconds(1), ended::isDone);
            });

            assertThatThrownBy(ended::join).hasStackTraceContaining("a backup was restored");
            assertThat(network.isUnspent(funding)).as("no revoked commitment is published").isTrue();
        }
    }
}
