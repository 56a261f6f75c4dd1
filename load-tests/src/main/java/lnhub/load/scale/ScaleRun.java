package lnhub.load.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.load.flood.FloodSettings;
import lnhub.load.report.ScaleReport;
import lnhub.node.sandbox.processes.Folders;

/**
 * Compares a cluster with as many separate hubs. JVMs that share cores slow each other down, so the separate hubs, not
 * one process, show what perfect scaling costs on this machine. Both are warmed up once and then loaded in turn: first
 * with peers that cannot be dialled, then with the same peers listening.
 */
public final class ScaleRun {
    private final ScaleSettings settings;
    private final Consumer<String> progress;

    /** @param progress is told what happens, a line at a time */
    public ScaleRun(ScaleSettings settings, Consumer<String> progress) {
        this.settings = settings;
        this.progress = progress;
    }

    /** @throws IllegalStateException when it could not begin */
    public ScaleReport run() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("scale-");
        boolean held = false;
        try (Fleet cluster = new Fleet(); Fleet separate = new Fleet()) {
            progress.accept("a cluster of " + settings.processes() + ", and as many separate hubs");
            cluster.add(settings.cluster(), folder.resolve("cluster"));
            List<FloodSettings> hubs = settings.separate();
            for (int hub = 0; hub < hubs.size(); hub++) {
                separate.add(hubs.get(hub), folder.resolve("separate-" + (hub + 1)));
            }
            progress.accept("warming each up with " + settings.warmUp() + " payments");
            cluster.run(settings.warmUp());
            separate.run(settings.warmUp());
            ScaleReport.Row undialable = compare(cluster, separate, false);
            cluster.makeDialable();
            separate.makeDialable();
            // The JVMs compile again for the paths that messages take now.
            cluster.run(settings.paymentsPerRound() / 2);
            separate.run(settings.paymentsPerRound() / 2);
            ScaleReport.Row dialable = compare(cluster, separate, true);
            List<String> wrong = Stream.concat(cluster.faults().stream(), separate.faults().stream()).toList();
            held = wrong.isEmpty();
            return new ScaleReport(List.of(undialable, dialable), wrong);
        } finally {
            if (held) {
                Folders.delete(folder);
            } else {
                progress.accept("the hubs' data and logs are kept in " + folder);
            }
        }
    }

    private ScaleReport.Row compare(Fleet cluster, Fleet separate, boolean dialable) throws InterruptedException {
        List<ScaleReport.Round> rounds = new ArrayList<>();
        for (int round = 1; round <= settings.rounds(); round++) {
            rounds.add(new ScaleReport.Round(cluster.run(settings.paymentsPerRound()),
                    separate.run(settings.paymentsPerRound())));
            progress.accept(ScaleReport.Row.of(settings.processes(), dialable, List.of(rounds.getLast())).text());
        }
        return ScaleReport.Row.of(settings.processes(), dialable, rounds);
    }
}
