package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Standard error takes nothing: a pipe that is not read, a terminal after Ctrl-S, a file on a disk that hangs. */
@Tag("proof")
class HungLogTest {
    private static final Duration START = Duration.ofMinutes(2);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /** More than a queue would hold. */
    private static final int LINES = 50_000;

    private Process hub;

    /** In a process of its own, with the hub's own settings of the log. */
    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("node.conf"),
                "hub { data-folder = \"" + folder.resolve("data") + "\", chain { user = u, password = p } }");
        hub = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-XX:TieredStopAtLevel=1",
                "-Dlogback.configurationFile=logback.xml", "-cp", System.getProperty("java.class.path"),
                HungLogTest.class.getName(), "start", "--config", config.toString()).start();
        assertThat(says("it starts")).succeedsWithin(START).isEqualTo(true);
    }

    @AfterEach
    void stop() {
        hub.toHandle().destroyForcibly();
    }

    private CompletableFuture<Boolean> says(String line) {
        return CompletableFuture.supplyAsync(() -> hub.inputReader().lines().anyMatch(line::equals),
                Thread::startVirtualThread);
    }

    /** A channel tells of a breach before it publishes the penalty. */
    @Test
    void whoLogsGoesOn() {
        assertThat(says("it goes on")).succeedsWithin(PATIENCE).isEqualTo(true);
    }

    @Test
    void sigtermEndsTheProcess() {
        hub.toHandle().destroy();
        assertThat(hub.onExit()).succeedsWithin(PATIENCE);
    }

    public static void main(String[] arguments) {
        System.setErr(new PrintStream(new OutputStream() {
            @Override
            public void write(int never) {
                new CompletableFuture<Void>().join();
            }
        }));
        HubCommand.toStart((_, signal) -> {
            System.out.println("it starts");
            for (int line = 0; line < LINES; line++) {
                LoggerFactory.getLogger(HungLogTest.class).error("the peer's revoked commitment {}", line);
            }
            System.out.println("it goes on");
            return signal.thenCompose(_ -> CompletableFuture.failedFuture(new IllegalStateException("stopped")));
        }).execute(arguments);
    }
}
