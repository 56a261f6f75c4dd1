package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import lnhub.actors.messages.PeerCommand;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.ChannelGraphRequest;
import lnhub.ops.lnrpc.RoutingPolicy;
import lnhub.persistence.tables.Processes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node that is no cluster loses its way to the database, and is started on another machine. The first process cannot
 * learn that, and still reaches the peers: each connection that it makes ends its successor's.
 */
@Tag("proof")
@Timeout(500)
class ReplacedWithoutDatabaseIT {
    /** Several of the longest pauses between two calls to a peer. */
    private static final Duration WATCHED = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    private static void execute(EmbeddedPostgres postgres, String sql) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static boolean areAllDead(EmbeddedPostgres postgres) {
        try {
            return new Processes(postgres.getPostgresDatabase()).all().stream()
                    .allMatch(row -> row.silent().compareTo(Processes.DEAD) >= 0);
        } catch (SQLException failed) {
            throw new AssertionError(failed);
        }
    }

    private static int reconnects(HubNode node, HubNode peer) {
        return Await.get(node.assembly().actors().entities().peer(peer.nodeId())
                .<PeerCommand.Status>ask(PeerCommand.Query::new, Await.LIMIT)).reconnects();
    }

    /** A peer that has dialled the hub, and so stays with that process. */
    private static HubNode listener(TestNetwork network, HubNode hub) {
        HubNode carol = network.start("carol");
        network.connect(carol, hub.nodeId(), hub.lightningAddress());
        Await.until("carol to know the channel", () -> disabled(carol, hub).equals(List.of(false)));
        return carol;
    }

    /** Of each channel of the hub, whether the payer takes the hub's side for disabled. */
    private static List<Boolean> disabled(HubNode payer, HubNode hub) {
        try (NodeClient client = payer.client()) {
            return client.lightning().describeGraph(ChannelGraphRequest.getDefaultInstance()).getEdgesList().stream()
                    .map(edge -> edge.getNode1Pub().equals(hub.nodeId().toHex()) ? edge.getNode1Policy()
                            : edge.getNode2Policy())
                    .filter(policy -> policy.getLastUpdate() > 0).map(RoutingPolicy::getDisabled).toList();
        }
    }

    @Test
    void itLeavesThePeersToItsSuccessor() throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder)) {
            execute(postgres, "CREATE ROLE one LOGIN SUPERUSER PASSWORD 'one'");
            HubNode alice = network.start("alice");
            network.fund(alice, 1);
            HubNode first = network.start(network.configure("first",
                    DurablePostgres.journal(postgres) + "journal { user = one, password = one }"));
            network.connect(first, alice.nodeId(), alice.lightningAddress());
            network.awaitConnected(alice, first.nodeId());
            network.open(alice, first.nodeId(), 2_000_000, 0);
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(first, 1);
            HubNode payer = listener(network, first);

            execute(postgres, "ALTER ROLE one NOLOGIN");
            execute(postgres, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'one'");
            Await.until("the first process to count as dead", () -> areAllDead(postgres));
            Path elsewhere = network.configure("second", DurablePostgres.journal(postgres));
            Files.copy(network.folder("first").resolve("seed.txt"), network.folder("second").resolve("seed.txt"));
            HubNode second = network.start(elsewhere);
            network.awaitUsable(second, 1);

            int before = reconnects(alice, second);
            Await.holds("the peer's connection to change hands", WATCHED,
                    () -> reconnects(alice, second) > before + 3);
            assertThat(reconnects(alice, second) - before).as("connections that have replaced another").isZero();
            assertThat(disabled(payer, first)).as("what the network is told").containsExactly(false);
            network.awaitUsable(alice, 1);
            TestPayments.requirePaid(alice, second, 1_000_000, List.of());
        }
    }
}
