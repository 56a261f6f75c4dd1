package lnhub.load.command;

import java.util.concurrent.Callable;
import lnhub.load.idle.IdleRun;
import lnhub.load.idle.IdleSettings;
import lnhub.load.report.IdleReport;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what channels cost that nobody uses. */
@Command(name = "idle", description = "Start a hub with many channels, most of them idle, and report what one costs,"
        + " and how soon those that are used are back when the hub was killed. Exit status 0: nothing was lost; 1: not"
        + " so; 2: the command was wrong.")
public final class IdleCommand implements Callable<Integer> {
    @Mixin
    private Terminal terminal;
    @Option(names = "--channels", defaultValue = "10000", paramLabel = "N",
            description = "with " + IdleSettings.CHANNELS_EACH + " to each peer (default: ${DEFAULT-VALUE})")
    private int channels;
    @Option(names = "--busy", defaultValue = "200", paramLabel = "N",
            description = "of them carry payments (default: ${DEFAULT-VALUE})")
    private int busy;
    @Option(names = "--forwards", defaultValue = "0", paramLabel = "N",
            description = "are in the history when its lists are asked for (default: ${DEFAULT-VALUE})")
    private int forwards;
    @Option(names = "--books", description = "spread the forwards over a year and all channels, and time the books")
    private boolean books;

    @Option(names = "--signer", description = "give the hub a validating signer, which is killed and started with it")
    private boolean signer;

    @Option(names = "--json", description = "print the report as JSON in the last line")
    private boolean json;

    private IdleCommand() {
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new IdleCommand()).setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        IdleSettings settings = terminal.settings(() -> new IdleSettings(channels, busy, forwards, books, signer));
        IdleRun run = new IdleRun(settings, terminal::tell);
        return LastWords.of(Thread.currentThread()::interrupt, () -> {
            IdleReport report = run.run();
            terminal.print(report.text());
            if (json) {
                terminal.printJson(report);
            }
            return report.wrong().isEmpty() ? 0 : 1;
        });
    }
}
