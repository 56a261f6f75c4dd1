package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.node.HubNode;
import lnhub.node.RunningNode;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Standard output and standard error are one pipe, as under most supervisors, and the process ends by itself. */
@Tag("proof")
class EndBesideAStalledLogTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String WHY = "the database is an older one";
    private static final String NO_THREAD = "unable to create native thread\n";

    @TempDir
    private Path folder;
    private Process hub;

    @AfterEach
    void stop() throws InterruptedException {
        hub.destroyForcibly().waitFor();
    }

    @Test
    void whoWasStartedBesideAFullPipeEndsWhenItIsStruckOff() throws IOException {
        start(Duration.ofDays(1), true, false);
        assertThat(hub.onExit()).succeedsWithin(PATIENCE);
        assertThat(hub.exitValue()).isEqualTo(1);
    }

    @Test
    void aLogThatIsThreeSecondsLateLearnsWhy() throws IOException {
        start(Duration.ofSeconds(3), false, false);
        assertThat(hub.onExit()).succeedsWithin(PATIENCE);
        assertThat(Files.readString(folder.resolve("log"))).contains(WHY);
    }

    @Test
    void itLearnsOfASignalToo() throws IOException {
        start(Duration.ofSeconds(3), true, true);
        assertThat(hub.inputReader().readLine()).contains("listens on");
        hub.toHandle().destroy();
        assertThat(hub.onExit()).succeedsWithin(PATIENCE);
        assertThat(Files.readString(folder.resolve("log"))).contains("the process ends: it was sent SIGTERM");
    }

    /** Slick, for one, never answers what such a thread was to write, and all later events wait for that. */
    @Test
    void aThreadThatDiesForWantOfThreadsEndsTheProcess() throws IOException {
        start(Duration.ofSeconds(3), true, true);
        assertThat(hub.inputReader().readLine()).contains("listens on");
        hub.outputWriter().append(NO_THREAD).flush();
        assertThat(hub.onExit()).succeedsWithin(PATIENCE);
        assertThat(hub.exitValue()).isEqualTo(3);
        assertThat(Files.readString(folder.resolve("log"))).contains("the process ends: unable to create native");
    }

    private void start(Duration stall, boolean starts, boolean runs) throws IOException {
        Path config = Files.writeString(folder.resolve("node.conf"),
                "hub { data-folder = \"" + folder.resolve("data") + "\", chain { user = u, password = p } }");
        hub = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-XX:TieredStopAtLevel=1",
                "-Dlogback.configurationFile=logback.xml", "-Dstall=" + stall.toSeconds(), "-Dstarts=" + starts,
                "-Druns=" + runs, "-cp", System.getProperty("java.class.path"), getClass().getName(), "start",
                "--config", config.toString()).redirectError(folder.resolve("log").toFile()).start();
    }

    public static void main(String[] arguments) {
        PrintStream pipe = stalled(System.err);
        CompletableFuture<Void> end = new CompletableFuture<>();
        if (!Boolean.getBoolean("runs")) {
            System.setOut(pipe);
            end.completeExceptionally(new IllegalStateException(HubNode.CUT_OFF));
        }
        System.setErr(pipe);
        Thread.ofPlatform().daemon().start(() -> {
            throw new OutOfMemoryError(new Scanner(System.in).nextLine());
        });
        CompletableFuture<RunningNode> node = Boolean.getBoolean("starts")
                ? CompletableFuture.completedFuture(until(end))
                : CompletableFuture.failedFuture(new IllegalStateException(WHY));
        System.exit(HubCommand.toStart((_, signal) -> {
            signal.thenRun(() -> node.thenAccept(RunningNode::stop));
            return node;
        }).execute(arguments));
    }

    /** From its first byte on. */
    private static PrintStream stalled(OutputStream log) {
        CompletableFuture<Void> readAgain = new CompletableFuture<>();
        return new PrintStream(new FilterOutputStream(log) {
            @Override
            public void write(int letter) throws IOException {
                readAgain.completeOnTimeout(null, Long.getLong("stall"), TimeUnit.SECONDS).join();
                super.write(letter);
            }
        });
    }

    private static RunningNode until(CompletableFuture<Void> end) {
        return (RunningNode) Proxy.newProxyInstance(RunningNode.class.getClassLoader(),
                new Class<?>[] {RunningNode.class}, (_, method, _) -> switch (method.getName()) {
                    case "nodeId" -> PublicKey.wrap(HexFormat.of().parseHex("02".repeat(PublicKey.SIZE)));
                    case "terminated" -> end;
                    case "stop" -> end.completeAsync(() -> null);
                    default -> new InetSocketAddress("127.0.0.1", 9735);
                });
    }
}
