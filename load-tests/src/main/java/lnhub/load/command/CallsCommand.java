package lnhub.load.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import lnhub.load.calls.CallsRun;
import lnhub.load.calls.CallsSettings;
import lnhub.load.report.CallsReport;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Times what an operator does. */
@Command(name = "calls", description = "Time the calls of the API through gRPC, REST and the command line, and a start,"
        + " a stop and an idle minute: on a hub and, in turn, on lnd. Exit status 0: every call succeeded; 1: not so;"
        + " 2: the command was wrong.")
public final class CallsCommand implements Callable<Integer> {
    @Mixin
    private Terminal terminal;
    @Option(names = "--lnd", paramLabel = "FOLDER", description = "where lnd and lncli are")
    private Path lnd;
    @Option(names = "--size", defaultValue = "small", paramLabel = "SIZE",
            description = "small, or large with ten times the channels, invoices, payments and UTXOs")
    private CallsSettings.Size size;
    @Option(names = "--hub", defaultValue = "${sys:hub.launcher}", required = true, paramLabel = "FILE",
            description = "another build's bin/hub (default: this checkout's distribution)")
    private Path hub;
    @Option(names = "--graph", defaultValue = "${sys:hub.graph}", paramLabel = "FILE",
            description = "a graph in Core Lightning's compressed format (default: that in ../shared/data, if any)")
    private Path graph;
    @Option(names = "--only", split = ",", paramLabel = "ROW", description = "time only these rows")
    private List<String> only = List.of();

    @Option(names = "--json", description = "print the report as JSON in the last line")
    private boolean json;
    @Option(names = "--html", paramLabel = "FILE", description = "write the report as one page")
    private Path html;

    private CallsCommand() {
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CallsCommand()).setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        CallsSettings settings = terminal.settings(() ->
                new CallsSettings(hub, Optional.ofNullable(lnd), size, Optional.ofNullable(graph), only));
        if (graph == null) {
            terminal.tell("without --graph, the calls that need a real graph are left out");
        }
        return LastWords.of(Thread.currentThread()::interrupt, () -> {
            CallsReport report = new CallsRun(settings, terminal::tell).run();
            terminal.print(report.text());
            if (json) {
                terminal.printJson(report);
            }
            if (html != null) {
                Files.writeString(html, report.html());
            }
            return report.failures().isEmpty() ? 0 : 1;
        });
    }
}
