package lnhub.load.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import lnhub.load.drill.Action;
import lnhub.load.drill.Drill;
import lnhub.load.drill.DrillSettings;
import lnhub.load.report.DrillReport;
import lnhub.load.sweep.OtherBuild;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lets things happen to a hub under load. */
@Command(name = "drill", description = "Start a hub on several processes and PostgreSQL, let peers pay each other"
        + " through it, and let things happen to it one after another. Exit status 0: nothing was lost, stuck, closed"
        + " or forwarded twice; 1: not so; 2: the command was wrong.")
public final class DrillCommand implements Callable<Integer> {
    @Mixin
    private Terminal terminal;
    @Option(names = "--nodes", defaultValue = "3", paramLabel = "N",
            description = "processes of the hub (default: ${DEFAULT-VALUE})")
    private int nodes;
    @Option(names = "--idle-peers", defaultValue = "0", paramLabel = "N", description = "peers that are connected and"
            + " have " + DrillSettings.CHANNELS_EACH + " channels each that nobody uses (default: ${DEFAULT-VALUE})")
    private int idlePeers;
    @Option(names = "--rate", defaultValue = "40", paramLabel = "N",
            description = "payments a second (default: ${DEFAULT-VALUE})")
    private int rate;
    @Option(names = "--for", defaultValue = "300s", paramLabel = "TIME", converter = Seconds.class,
            description = "how long, like 300s, 5m or 1h; the actions share it evenly (default: ${DEFAULT-VALUE})")
    private int seconds;
    @Option(names = "--actions", split = ",", paramLabel = "ACTION", converter = Actions.class,
            description = "what happens, in this order: ${COMPLETION-CANDIDATES} (default: each but none, once;"
                    + " those of the signer with --signer)")
    private List<Action> actions;
    @Option(names = "--from", paramLabel = "COMMIT", description = "start on the build of this commit, which the action"
            + " upgrade replaces by this one (default: start on this one, and upgrade to a release made for the drill)")
    private String from;
    @Option(names = "--dialable", description = "the peers that pay listen, and announce their addresses")
    private boolean dialable;
    @Option(names = "--seed", paramLabel = "N", description = "chooses the victims; the report has it")
    private Long seed;
    @Option(names = "--signer", description = "give the hub a validating signer with a standby")
    private boolean signer;

    @Option(names = "--json", description = "print the report as JSON in the last line")
    private boolean json;

    private static final class Seconds implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (!text.matches("[0-9]{1,5}[smh]")) {
                throw new CommandLine.TypeConversionException("must be like 300s, 5m or 1h, is " + text);
            }
            return (int) Duration.parse("PT" + text).toSeconds();
        }
    }

    private static final class Actions implements ITypeConverter<Action> {
        @Override
        public Action convert(String name) {
            try {
                return Action.of(name);
            } catch (IllegalArgumentException unknown) {
                throw new CommandLine.TypeConversionException(unknown.getMessage());
            }
        }
    }

    private DrillCommand() {
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new DrillCommand()).setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (actions == null) {
            actions = Action.usual(signer);
        }
        DrillSettings settings = terminal.settings(() -> new DrillSettings(nodes, idlePeers, rate, seconds, actions,
                seed == null ? System.nanoTime() : seed, Optional.empty(), dialable, signer));
        Drill drill = new Drill(from == null ? settings : startingFrom(settings), terminal::tell);
        return LastWords.of(Thread.currentThread()::interrupt, () -> {
            DrillReport report = drill.run();
            terminal.print(report.text());
            if (json) {
                terminal.printJson(report);
            }
            return report.exitStatus();
        });
    }

    private DrillSettings startingFrom(DrillSettings settings) throws InterruptedException {
        if (!actions.contains(Action.UPGRADE)) {
            throw terminal.wrong("--from needs the action upgrade");
        }
        Path checkout = Path.of(System.getProperty("hub.checkout", "."));
        try {
            Path launcher = OtherBuild.of(from, checkout, checkout.resolve("load-tests/target/against"));
            return terminal.settings(() -> settings.from(launcher));
        } catch (IOException failed) {
            throw terminal.wrong("--from " + from + ": " + failed.getMessage());
        }
    }
}
