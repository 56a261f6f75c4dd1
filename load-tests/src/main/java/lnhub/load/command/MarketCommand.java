package lnhub.load.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import lnhub.load.fees.Comparison;
import lnhub.load.market.GeneratedNetwork;
import lnhub.load.market.Network;
import lnhub.load.report.MarketPage;
import lnhub.load.report.MarketReport;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares fee strategies in a modelled market. */
@Command(name = "market", description = "Put the hub in the place of 13 large nodes of a graph, in turn, and run fee"
        + " strategies against the same modelled payments. Exit status 0: done; 2: the command was wrong.")
public final class MarketCommand implements Callable<Integer> {
    @Mixin
    private Terminal terminal;
    @Option(names = "--graph", paramLabel = "FILE", description = "in Core Lightning's format GOSSMAP_COMPRESSv1"
            + " (default: a generated graph with the statistics of the public one)")
    private Path graph;
    @Option(names = "--days", defaultValue = "30", paramLabel = "N", description = "(default: ${DEFAULT-VALUE})")
    private int days;
    @Option(names = "--seed", defaultValue = "1", paramLabel = "N",
            description = "the same seed gives the same report (default: ${DEFAULT-VALUE})")
    private long seed;
    @Option(names = "--nodes", defaultValue = "all", paramLabel = "WHICH",
            description = "all 13, the 3 for tuning, or the 10 others (default: ${DEFAULT-VALUE})")
    private Comparison.Nodes nodes;
    @Option(names = "--html", paramLabel = "FILE", description = "write the report as a page with charts")
    private Path html;
    @Option(names = "--json", description = "print the report as JSON in the last line")
    private boolean json;

    private MarketCommand() {
    }

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new MarketCommand()).setExpandAtFiles(false).setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Override
    public Integer call() throws IOException {
        if (html != null && (Files.isDirectory(html) || !Files.isDirectory(html.toAbsolutePath().getParent()))) {
            throw terminal.wrong("--html must name a file in a folder that exists: " + html);
        }
        Network network = graph == null ? GeneratedNetwork.of(GeneratedNetwork.NODES, seed) : read();
        MarketReport report = terminal.settings(() -> new Comparison(network, seed, days, nodes))
                .run(graph == null ? "A generated graph" : graph.getFileName().toString(), terminal::tell);
        terminal.print(report.text());
        if (json) {
            terminal.printJson(report);
        }
        if (html != null) {
            Files.writeString(html, MarketPage.html(report));
        }
        return 0;
    }

    private Network read() {
        try {
            return Network.read(graph);
        } catch (NoSuchFileException missing) {
            throw terminal.wrong("--graph: there is no file " + graph);
        } catch (IOException | IllegalArgumentException unreadable) {
            throw terminal.wrong("--graph: " + graph + " cannot be read as compressed gossip: "
                    + unreadable.getMessage());
        }
    }
}
