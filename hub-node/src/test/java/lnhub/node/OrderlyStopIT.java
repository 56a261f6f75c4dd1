package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.StopRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whoever finds a process gone reads in its log why, also where somebody has asked for it. */
@Tag("proof")
@Timeout(300)
class OrderlyStopIT {
    @TempDir
    private Path folder;

    @Test
    void aSignalIsOneLine() throws Exception {
        try (TestNetwork network = new TestNetwork(folder); NodeProcess hub = start(network, "")) {
            hub.awaitStarted();
            hub.stop();
            assertThat(why(hub)).singleElement().asString().contains("SIGTERM");
        }
    }

    @Test
    void soIsOneDuringTheStart() throws Exception {
        try (TestNetwork network = new TestNetwork(folder); NodeProcess hub = start(network,
                "journal { kind = postgres, url = \"jdbc:postgresql://127.0.0.1:1/hub\", user = u, password = p }")) {
            Await.until("it to wait", () -> hub.endOfLog().contains("waiting for the database"));
            hub.stop();
            assertThat(why(hub)).singleElement().asString().contains("SIGTERM");
        }
    }

    @Test
    void andAStopOverTheApi() throws Exception {
        try (TestNetwork network = new TestNetwork(folder); NodeProcess hub = start(network, "")) {
            try (NodeClient client = hub.awaitStarted().client()) {
                client.lightning().stopDaemon(StopRequest.getDefaultInstance());
            }
            hub.awaitEnd();
            assertThat(why(hub)).singleElement().asString().contains("over its API");
        }
    }

    private static NodeProcess start(TestNetwork network, String more) {
        return NodeProcess.start(network.configure("hub", more), network.folder("hub"));
    }

    private static List<String> why(NodeProcess hub) {
        return hub.endOfLog().lines().filter(line -> line.contains("the process ends: ")).toList();
    }
}
