package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import lnhub.node.NodeFile;
import lnhub.node.RunningNode;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

class HubCommandTest {
    private static final PublicKey ID = PublicKey.fromHex("02" + "11".repeat(32));

    @TempDir
    private Path folder;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final CompletableFuture<Void> terminated = new CompletableFuture<>();
    private final AtomicReference<Config> started = new AtomicReference<>();

    /** Stops by itself as soon as its node.json can be read. */
    private final class ShortLived implements RunningNode {
        @Override
        public PublicKey nodeId() {
            return ID;
        }

        @Override
        public InetSocketAddress lightningAddress() {
            return new InetSocketAddress("127.0.0.1", 9735);
        }

        @Override
        public InetSocketAddress grpcAddress() {
            return new InetSocketAddress("127.0.0.1", 10_009);
        }

        @Override
        public InetSocketAddress restAddress() {
            return new InetSocketAddress("127.0.0.1", 8_080);
        }

        @Override
        public Path dataFolder() {
            return folder.resolve("data");
        }

        @Override
        public CompletionStage<Void> stop() {
            terminated.complete(null);
            return terminated;
        }

        @Override
        public CompletionStage<Void> terminated() {
            try {
                assertThat(NodeFile.read(folder.resolve("data"))).map(NodeFile::nodeId).isEqualTo(Optional.of(ID));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
            return terminated;
        }
    }

    private int run(RunningNode.Starter starter, String... arguments) {
        CommandLine hub = HubCommand.commandLine(starter, unused -> {
            throw new IOException("there is no chain in this test");
        }, unused -> {
            throw new IOException("there is no bitcoind in this test");
        });
        return hub.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)).execute(arguments);
    }

    private String config(String more) throws IOException {
        return Files.writeString(folder.resolve("node.conf"), "hub { data-folder = \"" + folder.resolve("data")
                + "\", chain { user = u, password = p } }\n" + more).toString();
    }

    @Test
    void startsTellsWhereItListensAndCleansUp() throws IOException {
        terminated.complete(null);
        assertThat(run((config, _) -> {
            started.set(config);
            return CompletableFuture.completedFuture(new ShortLived());
        }, "start", "--config", config("hub.alias = test"))).as(err.toString()).isZero();
        assertThat(started.get().getString("hub.alias")).isEqualTo("test");
        assertThat(out.toString()).contains("listens on 127.0.0.1:9735, its API on 127.0.0.1:10009");
        assertThat(NodeFile.read(folder.resolve("data"))).as("gone once the node is").isEmpty();
    }

    @Test
    void aStartThatIsRefusedLeavesTheFileOfAnotherProcessThatRuns() throws IOException {
        Path data = Files.createDirectories(folder.resolve("data"));
        RunningNode.Starter refused = (_, _) -> CompletableFuture.failedFuture(new IllegalStateException("in use"));
        var address = new InetSocketAddress("127.0.0.1", 9735);
        new NodeFile(ID, address, address, address, ProcessHandle.current().parent().orElseThrow().pid(), data).write();
        assertThat(run(refused, "start", "--config", config(""))).isEqualTo(1);
        assertThat(NodeFile.read(data)).isPresent();

        new NodeFile(ID, address, address, address, Integer.MAX_VALUE, data).write();
        assertThat(run(refused, "start", "--config", config(""))).isEqualTo(1);
        assertThat(NodeFile.read(data)).as("that of a process that has died").isEmpty();
    }

    @Test
    void aNodeThatDiesOfAnErrorHasExitStatusOne() throws IOException {
        terminated.completeExceptionally(new IllegalStateException("the journal is gone"));
        assertThat(run((_, _) -> CompletableFuture.completedFuture(new ShortLived()), "start", "--config", config("")))
                .isEqualTo(1);
    }

    @Test
    void whyANodeDoesNotStartIsOneLineInTheLog() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(StartCommand.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            assertThat(run((_, _) -> CompletableFuture.failedFuture(new IllegalStateException("stop the other one")),
                    "start", "--config", config(""))).isEqualTo(1);
        } finally {
            logger.detachAppender(log);
        }
        assertThat(log.list).singleElement().satisfies(line -> {
            assertThat(line.getFormattedMessage()).isEqualTo("The node did not start: stop the other one");
            assertThat(line.getThrowableProxy()).isNull();
        });
    }

    @Test
    void aWrongSettingIsOneLineAndNothingIsStarted() throws IOException {
        assertThat(run((_, _) -> {
            throw new AssertionError("must not start");
        }, "start", "--config", config("hub.listen.port = -1"))).isEqualTo(1);
        assertThat(err.toString().lines()).singleElement().asString().contains("hub.listen.port must be");
    }

    @Test
    void settingsAreCheckedWithoutANode() throws IOException {
        assertThat(run(null, "config", "check", config("hub.alias = test"))).isZero();
        assertThat(out.toString()).contains("node.conf is right: test on ");
        assertThat(run(null, "config", "check", config("hub.listen.port = -1"))).isEqualTo(1);
        assertThat(err.toString()).contains("hub.listen.port must be");
    }

    @Test
    void theVersionNamesTheCommit() {
        assertThat(run(null, "--version")).isZero();
        assertThat(out.toString())
                .matches("hub [0-9]\\S+ \\((\\S*[0-9a-f]{8}\\S*|commit unknown)\\), cluster version \\d+\\s*");
    }

    @Test
    void shellsLearnAllCommands() {
        assertThat(run(null, "completion")).isZero();
        assertThat(out.toString()).contains("openchannel", "--max_parts", "complete -F");
    }

    @Test
    void eachCommandIsFoundByItsNameWithoutTheOthers() {
        Map<String, CommandLine> all = HubCommand.commandLine(null, null, null).getSubcommands();
        assertThat(all.keySet()).filteredOn(name -> !name.equals("completion")).allSatisfy(name -> {
            Map<String, CommandLine> one = known(name);
            assertThat(one).containsOnlyKeys(name);
            assertThat(one.get(name).getUsageMessage()).isEqualTo(all.get(name).getUsageMessage());
        });
    }

    @ParameterizedTest
    @CsvSource({
        "--rpcserver stop getinfo, getinfo",
        "--lnddir=x -n regtest wallet accounts, wallet",
        "signmessage stop, signmessage",
        "completion, ",
        "--help, ",
        "getinf, "})
    void onlyTheCommandThatIsNamedIsKnown(String words, String only) {
        assertThat(known(words).keySet()).isEqualTo(only != null ? Set.of(only)
                : HubCommand.commandLine(null, null, null).getSubcommands().keySet());
    }

    private static Map<String, CommandLine> known(String words) {
        return HubCommand.forArguments(List.of(words.split(" ")), null, null, null).getSubcommands();
    }

    @Test
    void helpAndWrongCommandLines() {
        assertThat(run(null, "--help")).isZero();
        assertThat(out.toString()).contains("start", "demo", "openchannel");
        assertThat(run(null)).isEqualTo(2);
        assertThat(run(null, "start")).isEqualTo(2);
        assertThat(run(null, "demo", "--in-flight", "0")).isEqualTo(2);
        assertThat(err.toString()).contains("--in-flight must be 1 to 10000");
        assertThat(run(null, "demo", "--payments", "1")).isEqualTo(1);
        assertThat(err.toString()).contains("there is no chain in this test");
        assertThat(run(null, "demo", "--bitcoind", "--payments", "1")).isEqualTo(1);
        assertThat(err.toString()).contains("there is no bitcoind in this test");
    }
}
