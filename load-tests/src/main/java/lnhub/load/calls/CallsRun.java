package lnhub.load.calls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.load.report.CallsReport;
import lnhub.node.sandbox.processes.Folders;
import lnhub.node.sandbox.processes.LocalPostgres;

/** Times a hub on PostgreSQL and then lnd, on one chain and each beside a new peer. */
public record CallsRun(CallsSettings settings, Consumer<String> progress) {

    /** A run that fails leaves its folder, with the logs. */
    public CallsReport run() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("hub-calls-");
        progress.accept("the nodes are in " + folder);
        CallsReport report;
        try (Regtest chain = new Regtest(folder.resolve("bitcoind"))) {
            Optional<RealGraph> graph = settings.calls(true).isEmpty() ? Optional.empty()
                    : Optional.of(new RealGraph(settings.graph().orElseThrow(), chain));
            chain.createWallet();
            chain.coins().mine(2 * settings.size().channels * 2 * NodeRun.SMALL_CHANNEL_SAT);
            CallsReport.Node hub = time("hub", TimedNode.hub(settings.hub(), folder.resolve("hub"), chain,
                    Optional.of(new LocalPostgres(folder))), chain, graph);
            Optional<CallsReport.Node> lnd = settings.lnd().isEmpty() ? Optional.empty() : Optional.of(time("lnd",
                    TimedNode.lnd(settings.lnd().get(), folder.resolve("lnd"), chain), chain, graph));
            report = CallsReport.of(settings.size().name().toLowerCase(Locale.ROOT), hub, lnd);
        }
        if (report.failures().isEmpty()) {
            Folders.delete(folder);
        }
        return report;
    }

    private CallsReport.Node time(String name, TimedNode node, Regtest chain, Optional<RealGraph> graph)
            throws IOException, InterruptedException {
        try (node; TimedNode peer = TimedNode.hub(settings.hub(),
                node.addresses().folder().resolveSibling(name + "-peer"), chain, Optional.empty())) {
            return new NodeRun(settings, node, peer, chain, graph, what -> progress.accept(name + ": " + what)).run();
        }
    }
}
