package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigValueFactory;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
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

/** A process gets the database's last connections for its tables and its heartbeat, and none for its journal. */
@Tag("cluster")
@Tag("proof")
@Timeout(500)
@Isolated("a process that starves beside another test is taken for dead")
class JournalWithoutConnectionsIT {
    /** Only the journal's pool reads it. With a role that is not there it is refused, as for too many clients. */
    private static final String OPTIONS = "akka-persistence-jdbc.shared-databases.slick.db.properties.options";
    private static final Duration MOVES_WITHIN = Duration.ofSeconds(25);

    @Test
    void itIsGivenNoChannelsUntilItCanReadThem(@TempDir Path folder) throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder)) {
            String settings = "cluster.enabled = true\n" + DurablePostgres.journal(postgres);
            HubNode one = network.start(network.configure("one", settings));
            Path config = network.configure("two", settings);
            Files.copy(network.folder("one").resolve("seed.txt"), network.folder("two").resolve("seed.txt"));
            HubNode two = Await.get(HubNode.start(NodeConfig.read(config)
                    .withValue(OPTIONS, ConfigValueFactory.fromAnyRef("-c role=late"))));
            try (NodeClient client = one.client();
                    Connection connection = postgres.getPostgresDatabase().getConnection();
                    Statement statement = connection.createStatement()) {
                boolean early = Await.holds("both to be up", MOVES_WITHIN, () -> up(client) == 2);
                long lagMs = lagMs(client);
                statement.execute("CREATE ROLE late SUPERUSER");
                assertThat(early).as("whether a process without a journal is to have channels").isFalse();
                assertThat(lagMs).as("the journal's lag in cluster status").isGreaterThan(MOVES_WITHIN.toMillis() / 2);
                Await.until("both processes to have settled", () -> LocalCluster.isSettled(client, 2));
            } finally {
                Await.get(two.stop());
            }
        }
    }

    private static long lagMs(NodeClient client) {
        return client.hub().members(MembersRequest.getDefaultInstance()).getMembersList().stream()
                .mapToLong(member -> member.getLoad().getJournalLagMs()).max().orElseThrow();
    }

    private static long up(NodeClient client) {
        return client.hub().members(MembersRequest.getDefaultInstance()).getMembersList().stream()
                .filter(member -> member.getState() == Member.State.UP).count();
    }
}
