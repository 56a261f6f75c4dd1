package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A hub answers Balance of Satoshis, and the library that it, ThunderHub and others are made of. What is asked, and
 * what must be answered, is in {@code operators-calls.js} and {@code operators-commands.js}.
 */
@Tag("proof")
@Timeout(900)
class NpmClientIT {
    private static final List<String> PACKAGES = List.of("lightning@12.5.0", "balanceofsatoshis@17.10.0");
    /** A minute is enough on an idle machine, for 200 MB. They stay there for the next run. */
    private static final int INSTALL_SECONDS = 300;
    private static final Path INSTALLED = Path.of("target", "npm").toAbsolutePath();
    /** Has the names of the packages, once all of them are there. */
    private static final Path COMPLETE = INSTALLED.resolve("complete");

    @Test
    void whatOperatorsToolsAskForIsAnswered(@TempDir Path folder) throws Exception {
        boolean there = Files.exists(COMPLETE) && Files.readAllLines(COMPLETE).equals(PACKAGES);
        Process npm = there ? null : install();
        try (TestNetwork network = new TestNetwork(folder)) {
            HubBetween nodes = HubBetween.start(network);
            nodes.openChannels(network);
            network.fund(nodes.hub(), 1);
            if (!there) {
                requireInstalled(npm);
            }
            assertThat(failures(network, Map.of("hub", told(nodes.hub()), "alice", told(nodes.alice()),
                    "bob", told(nodes.bob())))).isEmpty();
        }
    }

    private static Map<String, String> told(HubNode node) {
        return Map.of("key", node.nodeId().toHex(), "folder", node.dataFolder().toString(),
                "socket", "localhost:" + node.grpcAddress().getPort(),
                "address", "127.0.0.1:" + node.lightningAddress().getPort());
    }

    /** Goes on while the nodes start. */
    private static Process install() throws IOException {
        Files.createDirectories(INSTALLED);
        Files.deleteIfExists(COMPLETE);
        List<String> command = new ArrayList<>(List.of("npm", "install", "--prefix", INSTALLED.toString(),
                "--omit=dev", "--ignore-scripts", "--no-package-lock", "--no-audit", "--no-fund", "--prefer-offline",
                "--fetch-retries=1", "--fetch-timeout=30000"));
        command.addAll(PACKAGES);
        try {
            return new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(INSTALLED.resolve("npm.log").toFile()).start();
        } catch (IOException none) {
            require(false, none.getMessage());
            throw none;
        }
    }

    private static void requireInstalled(Process npm) throws Exception {
        try {
            require(npm.waitFor(INSTALL_SECONDS, TimeUnit.SECONDS) && npm.exitValue() == 0,
                    "it cannot install " + PACKAGES);
            Files.write(COMPLETE, PACKAGES);
        } finally {
            npm.destroyForcibly();
        }
    }

    /** Skips the test, saying so, where there is no Node.js, or its registry does not answer. */
    private static void require(boolean there, String reason) {
        if (!there) {
            // The build's output does not show why a test was skipped, and this must not pass unnoticed.
            System.err.println("SKIPPED: there is no npm, or " + reason);
        }
        assumeTrue(there, reason);
    }

    private static List<String> failures(TestNetwork network, Map<String, ?> nodes) throws Exception {
        Path script = Path.of(NpmClientIT.class.getResource("operators-calls.js").toURI());
        ProcessBuilder node = new ProcessBuilder("node", script.toString(),
                new ObjectMapper().writeValueAsString(nodes)).redirectError(ProcessBuilder.Redirect.INHERIT);
        node.environment().put("NODE_PATH", INSTALLED.resolve("node_modules").toString());
        Process process = node.start();
        List<String> failures = new ArrayList<>();
        try (BufferedReader output = process.inputReader();
                PrintWriter answers = new PrintWriter(process.outputWriter(), true)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith("mine ")) {
                    network.mine(Integer.parseInt(line.substring("mine ".length())));
                    answers.println();
                } else if (!line.startsWith("passed ")) {
                    failures.add(line);
                }
            }
            assertThat(process.waitFor()).as("the script has come to its end; failures: %s", failures).isZero();
            return failures;
        } finally {
            process.destroyForcibly();
        }
    }
}
