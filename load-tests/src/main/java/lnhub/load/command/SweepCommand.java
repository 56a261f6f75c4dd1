package lnhub.load.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import lnhub.load.flood.FloodSettings;
import lnhub.load.flood.Scene;
import lnhub.load.sweep.OtherBuild;
import lnhub.load.sweep.Sweep;
import lnhub.load.sweep.SweepPage;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs many floods and compares them. */
@Command(name = "sweep", description = "Run a table of floods, each against a hub of its own, and compare them on one"
        + " page. Exit status 0: in each every payment ended as it should; 1: not so; 2: the command was wrong.")
public final class SweepCommand implements Callable<Integer> {
    private static final String HERE = "this version";

    @Mixin
    private Terminal terminal;
    @Option(names = "--payments", defaultValue = "10000", paramLabel = "N",
            description = "in each flood, and as many before to warm the hub up (default: ${DEFAULT-VALUE})")
    private int payments;
    @Option(names = "--only", paramLabel = "GROUP", description = "only these: in flight, channels, amount, journal")
    private String only;
    @Option(names = "--scene", split = ",", paramLabel = "NAME",
            description = "these loads of the manual instead of the table: ${COMPLETION-CANDIDATES}")
    private List<Scene> scenes = List.of();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "a setting of every flood")
    private List<String> single = List.of();

    @Option(names = "--rounds", defaultValue = "1", paramLabel = "N",
            description = "run each flood so often, and tell the medians (default: ${DEFAULT-VALUE})")
    private int rounds;

    @Option(names = "--against", paramLabel = "COMMIT",
            description = "build this version too, and run each flood against both in turn")
    private String against;
    @Option(names = "--html", defaultValue = "sweep.html", paramLabel = "FILE",
            description = "where the page goes (default: ${DEFAULT-VALUE})")
    private Path html;
    @Option(names = "--signer", description = "give each hub a validating signer; leaves out the flood on H2")
    private boolean signer;

    @Option(names = "--json", description = "print each flood's report as a line of JSON")
    private boolean json;

    private SweepCommand() {
    }

    public static void main(String[] arguments) {
        // Who ends a sweep ends the flood that runs, and that its hub.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ProcessHandle.current().children().forEach(flood -> {
            flood.destroy();
            flood.onExit().join();
        }), "end the flood"));
        System.exit(new CommandLine(new SweepCommand()).setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rounds < 1) {
            throw terminal.wrong("--rounds must be 1 or more, is " + rounds);
        }
        List<Sweep.Row> rows = rows();
        Path module = Path.of(System.getProperty("load-tests", "load-tests"));
        Path checkout = module.resolve("..");
        Map<String, Path> builds = new LinkedHashMap<>();
        builds.put(HERE, checkout.resolve(OtherBuild.LAUNCHER));
        if (against != null) {
            builds.put(against, OtherBuild.of(against, checkout, module.resolve("target/against")));
        }
        Sweep sweep = new Sweep(FloodCommand.class, terminal::tell);
        List<Sweep.Result> results = new ArrayList<>();
        for (Sweep.Row row : rows) {
            for (int round = 0; round < rounds; round++) {
                for (Map.Entry<String, Path> build : builds.entrySet()) {
                    add(results, sweep.run(row, build.getKey(), build.getValue()));
                }
            }
            if (rounds > 1) {
                SweepPage.medians(row, results).forEach(terminal::tell);
            }
        }
        return results.stream().allMatch(result -> result.report().held()) ? 0 : 1;
    }

    private List<Sweep.Row> rows() {
        if (only != null && !scenes.isEmpty()) {
            throw terminal.wrong("--only chooses from the table, which --scene replaces: give one of them");
        }
        List<Sweep.Row> rows = (scenes.isEmpty() ? Sweep.table(payments).stream() : scenes.stream().map(Sweep.Row::of))
                .filter(row -> only == null || row.group().equals(only))
                .filter(row -> !signer || !row.settings().contains("hub.journal=h2"))
                .map(row -> row.with(signer ? FloodSettings.SIGNER : List.of()).with(single)).toList();
        if (rows.isEmpty()) {
            throw terminal.wrong("--only must be one of in flight, channels, amount, journal, is " + only);
        }
        rows.forEach(row -> terminal.settings(() -> FloodSettings.read(Optional.empty(), row.settings())));
        return rows;
    }

    /** The page is there from the first flood on: a sweep takes long. */
    private void add(List<Sweep.Result> results, Sweep.Result result) throws IOException {
        results.add(result);
        terminal.tell(SweepPage.text(result));
        // Whoever ends the sweep meanwhile keeps the page.
        Path partial = Files.writeString(Path.of(html + ".partial"), SweepPage.html(results));
        Files.move(partial, html, StandardCopyOption.ATOMIC_MOVE);
        if (json) {
            terminal.printJson(result);
        }
    }
}
