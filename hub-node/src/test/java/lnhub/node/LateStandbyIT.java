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
import lnhub.node.config.NodeConfig;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A standby that lacks the last commits takes over under a running node. That notices it within ten seconds, and ends;
 * the operator then has its peers close the channels. Until it notices, its channels go on from memory.
 */
@Tag("proof")
@Timeout(300)
class LateStandbyIT {
    private static final long CAPACITY_SAT = 2_000_000;

    @TempDir
    private Path folder;

    private static long execute(EmbeddedPostgres postgres, String sql) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet row = statement.getResultSet();
                row.next();
                return row.getLong(1);
            }
            return statement.getUpdateCount();
        }
    }

    private static void awaitRest(HubNode hub, HubNode alice) {
        Await.until("the payment to leave no trace", () ->
                Balances.of(hub).atRest() && Balances.of(alice).atRest());
    }

    /** @param paidMeanwhile whether there is a payment between the failover and the moment when the node notices it */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void peersCloseWhatALateStandbyHasLost(boolean paidMeanwhile) throws Exception {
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
            TestPayments.requirePaid(alice, hub, 10_000_000, List.of());
            awaitRest(hub, alice);

            long standby = execute(postgres, "SELECT max(ordering) FROM event_journal");
            TestPayments.requirePaid(alice, hub, 10_000_000, List.of());
            awaitRest(hub, alice);
            assertThat(execute(postgres, "DELETE FROM event_journal WHERE ordering > " + standby)).isPositive();
            if (paidMeanwhile) {
                // Whether it succeeds is of no matter here.
                String invoice = TestPayments.invoice(hub, 10_000_000, 600, List.of()).invoice().paymentRequest();
                Await.holds("a payment to end", Duration.ofSeconds(5), TestPayments.pay(alice, invoice, 4_000)::isDone);
            }
            execute(postgres, "UPDATE hub_epoch SET epoch = epoch - 3");
            assertThatThrownBy(() -> Await.get(hub.terminated())).hasStackTraceContaining("a standby that was behind");

            HubNode recovering = network.start(network.configure("hub",
                    DurablePostgres.journal(postgres) + "\njournal { older-database = recover }"));
            network.connect(alice, recovering.nodeId(), recovering.lightningAddress());
            Await.until("alice to close", Duration.ofMinutes(1), () -> !network.isUnspent(funding));
        }
    }
}
