package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.command.NodeClient;
import lnhub.ops.command.PageLink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The status page in Chromium, while a cluster loses a process or its database. */
@Tag("proof")
@Timeout(600)
class PageOfClusterIT {
    @TempDir
    private Path folder;

    @Test
    void aStoppedDatabaseAndADeadProcessAreNamed() throws Exception {
        try (Chromium page = new Chromium(folder.resolve("browser")); TestNetwork network = new TestNetwork(folder);
                LocalCluster cluster = LocalCluster.start(Hub.class, 2, folder, new LocalCluster.Settings(
                        network.chainSettings(), LocalCluster.Settings.PATIENT, NodeProcess.SMALL), Optional.empty())) {
            NodeFile first = cluster.running().getFirst();
            try (NodeClient client = first.client()) {
                page.open(PageLink.onLoopback(client, NodeFile.text(first.rest())));
            }
            page.await("#verdict", "All is well.");

            cluster.postgres().orElseThrow().crash();
            page.await("#verdict", "Some figures are old.");
            page.await(".old #profits", "Today");
            page.await("#table-section.old", "Channels");
            assertThat(page.run("document.title")).contains("old");
            cluster.postgres().orElseThrow().startAgain();
            page.await("#verdict", "All is well.");
            Await.until("all to be current", () -> page.text(".old").isEmpty());

            cluster.kill(1);
            page.await("header", "One thing needs you.", "has died.");
            cluster.start(1);
            page.await("#verdict", "All is well.");
        }
    }
}
