package lnhub.load.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs {@link Deployment} in namespaces of its own: nothing of it reaches this machine's network, or outlives it. */
@Tag("cluster")
@Tag("proof")
@Timeout(1_200)
@Isolated("a process that starves beside another test is taken for dead")
class DeploymentIT {
    private static final List<String> ISOLATED =
            List.of("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc");

    private static boolean works(String command) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
    }

    @Test
    void threeMachinesBehindHaproxyLoseNothingWhenOneIsKilled(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
        Path archive = Path.of(System.getProperty("hub.archive"));
        assumeTrue(Files.exists(archive), "there is no distribution for this platform");
        assumeTrue(works("haproxy -v && ip -V"), "it needs Debian's packages haproxy and iproute2");
        assumeTrue(works(String.join(" ", ISOLATED) + " true"), "it needs root, to make namespaces");

        List<String> command = new ArrayList<>(ISOLATED);
        command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow", "-cp", System.getProperty("java.class.path"),
                Deployment.class.getName(), archive.toString(), folder.toString()));
        Path log = folder.resolve("deployment.log");
        Process run = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(run.waitFor()).as(() -> Assertions.contentOf(log.toFile())).isZero();
        } finally {
            run.destroyForcibly();
        }
        System.out.println(Files.readString(log));
        assertThat(log).content().contains("Nothing was lost.");
    }
}
