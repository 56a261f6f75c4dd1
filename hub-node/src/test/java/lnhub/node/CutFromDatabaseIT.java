package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;
import lnhub.node.config.NodeConfig;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MembersRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** One of a node's processes cannot reach the database any more, though the others can, and can reach it. */
@Tag("cluster")
@Tag("proof")
@Timeout(500)
@Isolated("a process that starves beside another test is taken for dead")
class CutFromDatabaseIT {
    private static final long CAPACITY_SAT = 2_000_000;
    private static final Duration TAKEN_OVER_WITHIN = Duration.ofSeconds(150);
    private static final Duration PAYS_WITHIN = Duration.ofSeconds(10);
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private static void execute(EmbeddedPostgres postgres, String sql) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Each process has a name of its own in the database. */
    private static String settings(EmbeddedPostgres postgres, String name) {
        return "cluster.enabled = true\n" + DurablePostgres.journal(postgres)
                + "journal { user = " + name + ", password = " + name + " }";
    }

    /** Until then the peer's shard may move: while its channel is opened, or away from the process that is cut off. */
    private static void awaitSettled(List<HubNode> hub) {
        try (NodeClient client = hub.getFirst().client()) {
            Await.until("both processes to have settled", () -> LocalCluster.isSettled(client, hub.size()));
        }
    }

    private static boolean hosts(HubNode node) {
        try (NodeClient client = node.client()) {
            return client.hub().members(MembersRequest.getDefaultInstance()).getMembersList().stream()
                    .filter(Member::getAnswers).anyMatch(member -> member.getHosted().getChannels() > 0);
        }
    }

    private static boolean pays(HubNode payer, HubNode payee) {
        try {
            String invoice = TestPayments.invoice(payee, 1_000_000, 600, List.of()).invoice().paymentRequest();
            // One that was on its way when the database was lost may take longer than the next.
            CompletableFuture<PaymentView> payment = TestPayments.pay(payer, invoice, 3_000);
            return Await.holds("a payment to end", PAYS_WITHIN, payment::isDone)
                    && payment.join().status() == PaymentStatus.SUCCEEDED;
        } catch (RuntimeException | AssertionError notNow) {
            return false;
        }
    }

    /** The process that it was connected to may have ended. */
    private static boolean connects(TestNetwork network, HubNode peer, HubNode hub) {
        try {
            network.connect(peer, hub.nodeId(), hub.lightningAddress());
            return true;
        } catch (AssertionError notNow) {
            return false;
        }
    }

    private static String lastWords(HubNode node) {
        CompletableFuture<Void> ended = node.terminated().toCompletableFuture();
        Await.until("the end", TAKEN_OVER_WITHIN, ended::isDone);
        return ended.exceptionNow().getMessage();
    }

    /** The other one has reached it all the time, and a new start does not help. */
    @Test
    void itSaysAtItsEndThatItLacksTheDatabase() throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder)) {
            List<HubNode> hub = new ArrayList<>();
            for (String name : List.of("one", "two")) {
                execute(postgres, "CREATE ROLE " + name + " LOGIN SUPERUSER PASSWORD '" + name + "'");
                Path config = network.configure(name, settings(postgres, name));
                if (!hub.isEmpty()) {
                    Files.copy(network.folder("one").resolve("seed.txt"), network.folder(name).resolve("seed.txt"));
                }
                hub.add(Await.get(HubNode.start(NodeConfig.read(config))));
            }
            execute(postgres, "ALTER ROLE two NOLOGIN");
            execute(postgres, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'two'");
            String withoutDatabase = lastWords(hub.getLast());
            execute(postgres, "DELETE FROM hub_process");
            assertThat(lastWords(hub.getFirst())).as("of one that is struck off").isEqualTo(HubNode.CUT_OFF);
            assertThat(withoutDatabase).contains("database");
        }
    }

    @Test
    void anotherProcessTakesItsChannels() throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder)) {
            HubNode alice = network.start("alice");
            network.fund(alice, 1);
            List<HubNode> hub = new ArrayList<>();
            for (String name : List.of("one", "two")) {
                execute(postgres, "CREATE ROLE " + name + " LOGIN SUPERUSER PASSWORD '" + name + "'");
                Path config = network.configure(name, settings(postgres, name));
                if (!hub.isEmpty()) {
                    Files.copy(network.folder("one").resolve("seed.txt"), network.folder(name).resolve("seed.txt"));
                }
                hub.add(Await.get(HubNode.start(NodeConfig.read(config))));
            }
            awaitSettled(hub);
            network.connect(alice, hub.get(0).nodeId(), hub.get(0).lightningAddress());
            network.open(alice, hub.get(0).nodeId(), CAPACITY_SAT, CAPACITY_SAT * 1000 / 2);
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(alice, 1);
            int host = hosts(hub.get(0)) ? 0 : 1;
            HubNode other = hub.get(1 - host);
            network.connect(alice, other.nodeId(), other.lightningAddress());
            Await.until("a payment", () -> pays(alice, other));
            String name = List.of("one", "two").get(host);
            execute(postgres, "ALTER ROLE " + name + " NOLOGIN");
            execute(postgres, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '" + name + "'");
            try {
                Await.until("a payment over the channel", TAKEN_OVER_WITHIN, () -> connects(network, alice, other)
                        && pays(alice, other));
            } finally {
                execute(postgres, "ALTER ROLE " + name + " LOGIN");
                hub.forEach(HubNode::stop);
                hub.forEach(node -> Await.holds("the end", ENDS_WITHIN,
                        node.terminated().toCompletableFuture()::isDone));
            }
        }
    }
}
