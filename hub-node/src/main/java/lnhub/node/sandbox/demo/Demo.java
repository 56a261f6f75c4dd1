package lnhub.node.sandbox.demo;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.core.OutputStreamAppender;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import lnhub.node.NodeFile;
import lnhub.node.RunningNode;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.Folders;
import lnhub.persistence.tables.Durability;
import org.slf4j.LoggerFactory;

/** Starts the chain and the nodes, has the story told, reports, and cleans up. */
public final class Demo {
    /** For what takes a moment when all is well, on a machine with much else to do. */
    static final int PATIENCE_SECONDS = 300;

    private final RunningNode.Starter nodes;
    private final DemoChain.Starter chains;
    private final Class<?> main;
    private final PrintWriter out;
    private final CountDownLatch leave = new CountDownLatch(1);
    private final CompletableFuture<Boolean> left = new CompletableFuture<>();
    private volatile boolean staying;

    /** @param main the command line's class, run again for the hub's own process */
    public Demo(RunningNode.Starter nodes, DemoChain.Starter chains, Class<?> main, PrintWriter out) {
        this.nodes = nodes;
        this.chains = chains;
        this.main = main;
        this.out = out;
    }

    /** @return whether everything held. @throws Exception when the story could not be told to its end */
    public boolean run(DemoOptions options) throws Exception {
        return run(options, Optional.empty());
    }

    /** Opens the channels, and then pays through the hub until a signal comes. */
    public boolean live(DemoOptions options) throws Exception {
        return run(options, Optional.empty(), true);
    }

    /** @param cluster of the hub's processes, if it is to be one */
    public boolean run(DemoOptions options, Optional<DemoCluster> cluster) throws Exception {
        return run(options, cluster, false);
    }

    private boolean run(DemoOptions options, Optional<DemoCluster> cluster, boolean live) throws Exception {
        Path folder = Files.createTempDirectory("hub-demo-");
        Story story = new Story(out, Story.onTerminal());
        story.say("A private chain and four nodes: alice, the hub in the middle" + cluster.map(wanted ->
                ", on " + wanted.processes() + " processes and PostgreSQL,").orElse(",") + " bob and carol.");
        if (options.signer()) {
            story.say("The hub has no seed: a validating signer in another process has it.");
        }
        explainH2(story);
        logWithoutStackTraces();
        boolean held = false;
        try (DemoChain chain = chains.start(folder);
                DemoNetwork network = DemoNetwork.start(nodes, chain, main, folder, cluster, options, story::tell)) {
            // Also when the user ends it with Ctrl-C: no node must be left behind.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> signalled(network), "close-demo"));
            if (options.stay() && !options.json()) {
                story.say("Watch the hub in a browser, now and when the story is over: " + network.page());
            }
            DemoSteps steps = new DemoSteps(story, network, chain, options, new Await(PATIENCE_SECONDS));
            if (live) {
                RandomGenerator random = steps.begin().random();
                staying = true;
                tellWhoStays(story, network, chain, options);
                new Traffic(network, chain, random).runUntil(leave);
                held = true;
                return true;
            }
            Report report = steps.tell();
            held = report.held();
            conclude(story, report, options);
            if (options.stay()) {
                tellWhoStays(story, network, chain, options);
                staying = true;
                leave.await();
            }
        } catch (StatusRuntimeException | TimeoutException failed) {
            throw new IOException("the demo cannot go on: " + failed.getMessage(), failed);
        } finally {
            if (held) {
                Folders.delete(folder);
            } else {
                story.say("The nodes' data and logs are kept in " + folder);
            }
            left.complete(held);
        }
        return held;
    }

    /**
     * The signal that nodes stay up for is no failure: they are closed in order, and the exit status is that of the
     * story. Any other one ends the story, and the nodes with it.
     */
    private void signalled(DemoNetwork network) {
        if (!staying) {
            network.close();
            return;
        }
        leave.countDown();
        try {
            boolean held = left.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            Runtime.getRuntime().halt(held ? 0 : 1);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            network.close();
        }
    }

    /** Once, in place of the warning that each node of this process would log. */
    private static void explainH2(Story story) {
        story.say("The embedded H2 database is good for trying things out. Real money needs PostgreSQL.");
        if (LoggerFactory.getLogger(Durability.class) instanceof Logger warnings) {
            warnings.setLevel(Level.ERROR);
        }
    }

    /** Alice, bob and carol log to the terminal. Of an exception, the first line is enough there. */
    private static void logWithoutStackTraces() {
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root
                && root.getAppender("stderr") instanceof OutputStreamAppender<?> terminal
                && terminal.getEncoder() instanceof PatternLayoutEncoder lines) {
            lines.setPattern(lines.getPattern() + "%ex{0}");
            lines.start();
        }
    }

    private static void conclude(Story story, Report report, DemoOptions options) {
        story.say("");
        report.lines().forEach(story::say);
        report.wrong().forEach(wrong -> story.say("WRONG: " + wrong));
        story.say("");
        story.say("This is no benchmark: four nodes that have just started share one machine."
                + " For the hub's speed run load-tests/bin/flood.");
        if (options.json()) {
            story.say(report.json());
        }
    }

    private static void tellWhoStays(Story story, DemoNetwork network, DemoChain chain, DemoOptions options) {
        if (options.json()) {
            story.say(nodesJson(network));
        } else {
            story.say("");
            story.say("The nodes stay up until SIGTERM or Ctrl-C. Talk to one with:"
                    + " hub getinfo --rpcserver RPC --data-folder FOLDER");
            for (DemoNode node : network.nodes()) {
                story.say("   " + node.alias() + " " + node.nodeId() + " " + node.address() + " RPC "
                        + NodeFile.text(node.grpc()) + " FOLDER " + node.folder());
            }
            story.say("   chain " + chain.rpcUrl() + " cookie " + chain.cookieFile());
            network.signer().ifPresent(signer -> story.say("   hub signer status --config "
                    + signer.folder(0).settings()));
            story.say("The hub in a browser: " + network.page());
        }
    }

    private static String nodesJson(DemoNetwork network) {
        return "{\"page\":\"" + network.page() + "\",\"nodes\":["
                + String.join(",", network.nodes().stream().map(node ->
                "{\"alias\":\"" + node.alias() + "\",\"nodeId\":\"" + node.nodeId() + "\",\"address\":\""
                        + node.address() + "\",\"rpc\":\"" + NodeFile.text(node.grpc()) + "\",\"folder\":\""
                        + node.folder() + "\"}").toList()) + "]}";
    }
}
