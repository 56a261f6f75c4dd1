package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.HubProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** "hub demo --live", watched through its link. */
@Tag("proof")
@Timeout(600)
class LiveDemoIT {
    @TempDir
    private Path folder;

    @Test
    void paymentsFlowUntilASignalEndsItInOrder() throws Exception {
        try (Chromium page = new Chromium(folder)) {
            Process demo = new ProcessBuilder(HubProcess.command(Hub.class, List.of("demo", "--live"),
                    List.of("-XX:TieredStopAtLevel=1"), HubProcess.Program.own()))
                    .redirectError(ProcessBuilder.Redirect.INHERIT).start();
            try {
                page.open(URI.create(demo.inputReader().lines().filter(line -> line.startsWith("The hub in a browser"))
                        .findFirst().orElseThrow().split(": ")[1]));
                page.await("#verdict", "All is well.");
                page.await("#latest", "bob \u2192 alice");
                page.await("#channels", "alice", "bob", "carol");
            } finally {
                demo.toHandle().destroy();
            }
            assertThat(demo.waitFor()).isZero();
        }
    }
}
