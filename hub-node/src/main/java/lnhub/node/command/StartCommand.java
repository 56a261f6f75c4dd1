package lnhub.node.command;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import lnhub.node.NodeFile;
import lnhub.node.RunningNode;
import lnhub.node.config.LogLevels;
import lnhub.node.config.NodeConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs one node until SIGTERM, or until somebody stops it over the API. */
@Command(name = "start", description = "Run a node until SIGTERM.")
final class StartCommand implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(StartCommand.class);
    private static final long STOP_SECONDS = 10;
    /** As with -XX:+ExitOnOutOfMemoryError. */
    private static final int NO_MEMORY = 3;

    private final RunningNode.Starter nodes;

    @Spec
    private CommandSpec spec;
    @Option(names = "--config", required = true, paramLabel = "FILE", description = "the node's settings, in HOCON")
    private Path file;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    StartCommand(RunningNode.Starter nodes) {
        this.nodes = nodes;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        // A standby that takes over a database often gets its name: Java would go on to the old address for 30 seconds.
        Security.setProperty("networkaddress.cache.ttl", "3");
        Thread.setDefaultUncaughtExceptionHandler(StartCommand::died);
        Config config = NodeConfig.read(file);
        NodeConfig settings = NodeConfig.of(config);
        new LogLevels().set(settings.logLevel());
        Path folder = settings.dataFolder();
        NodeFile.deleteIfLeftBehind(folder);
        var signal = new CompletableFuture<Void>();
        var exit = new CompletableFuture<Integer>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            Optional<String> sent = signalName();
            boolean stopped = stopOnSignal(sent, signal, exit);
            ImpatientConsole.awaitLastLine();
            if (stopped && sent.equals(Optional.of("SIGTERM"))) {
                // Java's own status would be 143, which supervisors take for a failure.
                NativeLibrary.delete();
                Runtime.getRuntime().halt(exit.join());
            }
        }, "stop"));
        try {
            exit.complete(run(nodes.start(config, signal).toCompletableFuture().get(), folder));
        } catch (ExecutionException e) {
            if (!signal.isDone()) {
                LOG.error("The node did not start: {}", Reason.of(e.getCause()));
            }
            LOG.debug("The node did not start", e.getCause());
            exit.complete(signal.isDone() ? ExitCode.OK : ExitCode.SOFTWARE);
        }
        return exit.join();
    }

    private int run(RunningNode node, Path folder) throws IOException, InterruptedException {
        new NodeFile(node.nodeId(), node.lightningAddress(), node.grpcAddress(), node.restAddress(),
                ProcessHandle.current().pid(), Files.createDirectories(folder)).write();
        // Standard output may be a full pipe.
        Thread.ofPlatform().daemon().start(() -> sayWhere(node)).join(Duration.ofSeconds(STOP_SECONDS));
        int status = await(node);
        NodeFile.delete(folder);
        return status;
    }

    private void sayWhere(RunningNode node) {
        spec.commandLine().getOut().println("Node " + node.nodeId() + " listens on "
                + NodeFile.text(node.lightningAddress()) + ", its API on " + NodeFile.text(node.grpcAddress())
                + " (gRPC) and " + NodeFile.text(node.restAddress()) + " (REST)");
        spec.commandLine().getOut().flush();
    }

    private static int await(RunningNode node) throws InterruptedException {
        try {
            node.terminated().toCompletableFuture().get();
            return ExitCode.OK;
        } catch (ExecutionException e) {
            return ExitCode.SOFTWARE;
        }
    }

    /**
     * Java ends by itself only for a full heap. What the thread was to do is never answered, and the journal may wait
     * for it for ever. Not in order: that needs threads.
     */
    static void died(Thread thread, Throwable why) {
        if (!(why instanceof OutOfMemoryError)) {
            LOG.error("the thread {} has died", thread.getName(), why);
            return;
        }
        try {
            LOG.error("the process ends: {}: allow it more threads or memory, and start it again", why.getMessage());
            ImpatientConsole.awaitLastLine();
        } finally {
            Runtime.getRuntime().halt(NO_MEMORY);
        }
    }

    /** Java tells of a signal only by the name of its thread. Akka ends Java too, on a fatal error. */
    private static Optional<String> signalName() {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName)
                .filter(name -> name.matches("SIG[A-Z]+ handler")).findFirst().map(name -> name.split(" ")[0]);
    }

    /** Keeps the JVM, which is going down, alive until the node has stopped in order. @return whether it has so */
    private static boolean stopOnSignal(Optional<String> sent, CompletableFuture<Void> signal,
            CompletableFuture<Integer> exit) {
        if (exit.isDone()) {
            return false;
        }
        LOG.warn("the process ends: {}", sent.map(name -> "it was sent " + name + ": start it again when you like")
                .orElse("something in it has failed; the lines above say what: start it again"));
        signal.complete(null);
        try {
            exit.get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            LOG.error("The node has not stopped within {} s: it is left to recover from its journal", STOP_SECONDS);
        } catch (ExecutionException e) {
            LOG.error("The node did not stop in order", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return exit.isDone();
    }
}
