package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher where a service manager starts it. A copy of it has nothing to build, and so runs the JVM at once. */
class LauncherTest {
    @TempDir
    private Path root;

    @Test
    void itRunsWithoutHome() throws Exception {
        Path launcher = Files.copy(Path.of("../ops/bin/run-java"),
                Files.createDirectories(root.resolve("ops/bin")).resolve("run-java"));
        Files.copy(Path.of("../ops/bin/find-jdk"), launcher.resolveSibling("find-jdk"));
        Files.createFile(Files.createDirectories(root.resolve("hub-node/target")).resolve("built"));
        ProcessBuilder command = new ProcessBuilder("bash", launcher.toString(), "hub", "hub-node", "Main", "-version",
                "--").redirectErrorStream(true);
        command.environment().remove("HOME");
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process java = command.start();
        String said = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(java.waitFor()).as(said).isZero();
        assertThat(said).contains("version \"25");
    }
}
