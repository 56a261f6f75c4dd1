package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.command.NodeClient;
import lnhub.persistence.tables.Processes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * After SIGTERM a member leaves the cluster and takes itself off the database's list. A process gives itself only
 * seconds for that, which a starved machine may not keep: so this is run by itself.
 */
@Tag("benchmark")
@Timeout(400)
@Isolated("a process that starves beside another test is taken for dead")
class PlannedStopsIT {
    private static final String ELDEST = "eldest";

    @TempDir
    private Path folder;

    /** As before a newer build. The eldest has nobody to hand its singletons to. */
    @Test
    void allThatAreStoppedAtOnceEndInOrder() throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder); NodeProcess eldest = start(network, postgres, ELDEST);
                NodeClient client = eldest.awaitStarted().client();
                NodeProcess younger = start(network, postgres, "younger")) {
            younger.awaitStarted();
            Await.until("both processes to have settled", () -> LocalCluster.isSettled(client, 2));

            Await.get(CompletableFuture.allOf(stop(eldest), stop(younger)));

            assertThat(log(network, ELDEST)).doesNotContain("has not stopped within");
            assertThat(listed(postgres)).isEmpty();
        }
    }

    /** The lock only holds the start where it spends a while anyway: a member that takes peers, and has no API yet. */
    @Test
    void aMemberThatStillStartsLeavesInOrder() throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder); NodeProcess eldest = start(network, postgres, ELDEST);
                Connection holding = postgres.getPostgresDatabase().getConnection();
                Statement lock = holding.createStatement()) {
            eldest.awaitStarted();
            holding.setAutoCommit(false);
            lock.execute("LOCK TABLE macaroon_key");
            try (NodeProcess younger = start(network, postgres, "younger")) {
                Await.until("it to join", () -> listed(postgres).stream().filter(Processes.Row::isMember).count() == 2);

                CompletableFuture<Void> ended = stop(younger);
                Await.until("it to hear the signal", () -> younger.endOfLog().contains("the process ends: "));
                holding.rollback();
                Await.get(ended);
            }
            assertThat(listed(postgres)).hasSize(1);
            assertThat(log(network, ELDEST)).doesNotContain("this process goes on without");
        }
    }

    /** The lock stands for a start that would take long. */
    @Test
    void whoIsStoppedBeforeItJoinsDoesNotDieAsAMember() throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder); NodeProcess eldest = start(network, postgres, ELDEST);
                Connection holding = postgres.getPostgresDatabase().getConnection();
                Statement lock = holding.createStatement()) {
            eldest.awaitStarted();
            holding.setAutoCommit(false);
            lock.execute("LOCK TABLE macaroon_key");
            try (NodeProcess younger = start(network, postgres, "younger")) {
                Await.until("it to be listed, before it makes its actors", () -> listed(postgres).size() == 2);
                younger.stop();
                assertThat(listed(postgres)).filteredOn(Processes.Row::isMember).hasSize(1);
            }
        }
    }

    private static NodeProcess start(TestNetwork network, EmbeddedPostgres postgres, String name) throws IOException {
        Path config = network.configure(name,
                "cluster { enabled = true, port = " + FreePort.find() + " }\n" + DurablePostgres.journal(postgres));
        if (!name.equals(ELDEST)) {
            Files.copy(network.folder(ELDEST).resolve("seed.txt"), network.folder(name).resolve("seed.txt"));
        }
        return NodeProcess.start(config, network.folder(name));
    }

    private static CompletableFuture<Void> stop(NodeProcess process) {
        return CompletableFuture.runAsync(process::stop, task -> Thread.ofPlatform().start(task));
    }

    private static String log(TestNetwork network, String name) throws IOException {
        return Files.readString(network.folder(name).resolve("process.log"));
    }

    private static List<Processes.Row> listed(EmbeddedPostgres postgres) {
        try {
            return new Processes(postgres.getPostgresDatabase()).all();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
