package lnhub.load.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import lnhub.load.flood.FloodRun;
import lnhub.load.flood.FloodSettings;
import lnhub.load.flood.Scene;
import lnhub.load.report.FloodReport;
import lnhub.load.report.ReportPage;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Loads a hub with payments of peers that are played. */
@Command(name = "flood", description = "Start a hub, send a flood of payments through it, and report what it did. Exit"
        + " status 0: every payment ended as it should and nothing is missing; 1: not so; 2: the command was wrong.")
public final class FloodCommand implements Callable<Integer> {
    @Mixin
    private Terminal terminal;
    @Option(names = "--scene", paramLabel = "NAME",
            description = "begin with the settings of one of the manual's loads: ${COMPLETION-CANDIDATES}")
    private Scene scene;

    @Option(names = "--config", paramLabel = "FILE",
            description = "settings; load-tests/src/main/resources/flood.conf has them all, with their defaults")
    private Path config;
    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "one setting, which counts more than the file's")
    private List<String> single = List.of();
    @Option(names = "--signer", description = "give the hub a validating signer, both on PostgreSQL")
    private boolean signer;

    @Option(names = "--json", description = "print the figures as JSON in the last line")
    private boolean json;
    @Option(names = "--html", paramLabel = "FILE", description = "write the report as one page, with charts")
    private Path html;

    private FloodCommand() {
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new FloodCommand()).setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        FloodSettings settings = terminal.settings(() ->
                FloodSettings.read(Optional.ofNullable(scene), Optional.ofNullable(config),
                        signer ? Stream.concat(FloodSettings.SIGNER.stream(), single.stream()).toList() : single));
        FloodRun run = new FloodRun(settings, terminal::tell);
        return LastWords.of(run::stop, () -> {
            FloodReport report = run.run();
            terminal.print(report.text());
            if (json) {
                terminal.printJson(report);
            }
            if (html != null) {
                Files.writeString(html, ReportPage.html(report));
            }
            return report.held() ? 0 : 1;
        });
    }
}
