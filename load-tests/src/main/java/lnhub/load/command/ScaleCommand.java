package lnhub.load.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import lnhub.load.report.ScaleReport;
import lnhub.load.scale.ScaleRun;
import lnhub.load.scale.ScaleSettings;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how much of each further process a cluster turns into forwards. */
@Command(name = "scale", description = "Flood a cluster and, in turn, as many separate hubs with the same load in all,"
        + " and compare their CPU per forward. Exit status 0: every payment ended as it should; 1: not so; 2: the"
        + " command was wrong.")
public final class ScaleCommand implements Callable<Integer> {
    @Mixin
    private Terminal terminal;
    @Option(names = "--processes", split = ",", defaultValue = "2,4", paramLabel = "N",
            description = "the sizes of the cluster (default: ${DEFAULT-VALUE})")
    private List<Integer> processes;
    @Option(names = "--rounds", defaultValue = "3", paramLabel = "N",
            description = "measure each so often, and tell the medians (default: ${DEFAULT-VALUE})")
    private int rounds;
    @Option(names = "--set", paramLabel = "KEY=VALUE",
            description = "a setting of the floods; warm-up is for each process, payments for each round")
    private List<String> single = List.of();
    @Option(names = "--html", paramLabel = "FILE", description = "write the report as one page, with charts")
    private Path html;
    @Option(names = "--json", description = "print the report as JSON in the last line")
    private boolean json;

    private ScaleCommand() {
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ScaleCommand()).setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        List<ScaleSettings> sizes = terminal.settings(() ->
                processes.stream().map(size -> new ScaleSettings(size, rounds, single)).toList());
        if (html != null && !Files.isDirectory(html.toAbsolutePath().getParent())) {
            throw terminal.wrong("--html: there is no folder " + html.toAbsolutePath().getParent());
        }
        return LastWords.of(Thread.currentThread()::interrupt, () -> {
            ScaleReport report = new ScaleReport(List.of(), List.of());
            for (ScaleSettings size : sizes) {
                report = report.and(new ScaleRun(size, terminal::tell).run());
            }
            terminal.print(report.text());
            if (json) {
                terminal.printJson(report);
            }
            if (html != null) {
                Files.writeString(html, report.html());
            }
            return report.wrong().isEmpty() ? 0 : 1;
        });
    }
}
