package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.MembersRequest;
import lnhub.persistence.tables.Processes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The row of a process that was killed stays, and a process of another node may listen at its address by now. In one
 * cluster with that, peers, channels and the wallet would be looked for in the wrong database.
 */
@Tag("proof")
@Timeout(600)
class AnotherNodeAtTheAddressIT {
    @Test
    void itsClusterIsNotJoined(@TempDir Path folder) throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder)) {
            DataSource tables = postgres.getPostgresDatabase();
            execute(tables, "CREATE DATABASE other");
            String settings = "cluster.enabled = true\n" + DurablePostgres.journal(postgres);
            String port = "cluster.port = " + FreePort.find();
            HubNode killed = network.start(network.configure("hub", settings + port));
            String address = new Processes(tables).all().getFirst().address();
            network.stop(killed);
            leaveRow(tables, address);
            network.start(network.configure("other", settings.replace("/postgres\"", "/other\"") + port));

            HubNode hub = network.start(network.configure("hub", settings));

            try (NodeClient client = hub.client()) {
                assertThat(client.hub().members(MembersRequest.getDefaultInstance()).getMembersCount())
                        .as("members of its cluster").isEqualTo(1);
            }
        }
    }

    /** As a kill does, here a day ago. */
    private static void leaveRow(DataSource tables, String address) throws SQLException {
        new Processes(tables).start("killed", "", address, Processes.DEAD);
        new Processes(tables).heard("killed", Processes.Stage.MEMBER);
        execute(tables, "UPDATE hub_process SET heard_at = heard_at - INTERVAL '1' DAY");
    }

    private static void execute(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
