package lnhub.load.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import lnhub.load.flood.Flood;
import lnhub.load.flood.FloodedHub;
import lnhub.load.flood.Surroundings;
import lnhub.load.report.DrillReport;
import lnhub.node.sandbox.processes.Folders;

/** Payments through a hub of several processes, while things happen to it one after another. */
public final class Drill {
    private static final long TELL_SECONDS = 10;
    private static final long LOOK_MS = 20;
    /** For a minute, as lnd tries a payment, and as long as the hub takes to refuse them. */
    private static final int RETRIES = 300;

    private final DrillSettings settings;
    private final Consumer<String> progress;
    private final Gaps gaps = new Gaps(System::nanoTime);
    private final Flood flood;

    /** @param progress is told what happens, a line at a time */
    public Drill(DrillSettings settings, Consumer<String> progress) {
        this.settings = settings;
        this.progress = progress;
        this.flood = new Flood(settings.flood(), RETRIES, gaps);
    }

    /**
     * @throws IllegalStateException when it could not begin
     * @throws InterruptedException when nothing of it is left either
     */
    public DrillReport run() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("drill-");
        progress.accept("a hub on " + settings.nodes() + " processes; seed " + settings.seed());
        boolean held = false;
        try (flood; Releases releases = settings.actions().contains(Action.UPGRADE) ? releases(folder) : null;
                FloodedHub hub = FloodedHub.open(settings.flood(), folder, flood)) {
            progress.accept("warming up");
            flood.warmUp();
            hub.settleIn();
            Stage stage = new Stage(hub, gaps, flood.measurements(), settings, Optional.ofNullable(releases), progress);
            Reckoning reckoning = new Reckoning(hub, flood,
                    releases == null ? UnaryOperator.identity() : releases::readable);
            DrillReport report = reckoning.report(settings, perform(hub, stage), stage);
            held = report.held();
            return report;
        } finally {
            if (held) {
                Folders.delete(folder);
            } else {
                progress.accept("the hub's data and logs are kept in " + folder);
            }
        }
    }

    private Releases releases(Path folder) throws IOException {
        return settings.from().isPresent() ? new FormerRelease(settings.from().get())
                : new NextRelease(folder.resolve("next-release"));
    }

    private List<DrillReport.Act> perform(FloodedHub hub, Stage stage) throws IOException, InterruptedException {
        List<DrillReport.Act> acts = new ArrayList<>();
        try (Surroundings _ = hub.surroundings(flood.measurements());
                ScheduledExecutorService threads = Executors.newScheduledThreadPool(2)) {
            threads.scheduleWithFixedDelay(gaps::look, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
            Future<Void> payments = threads.submit(() -> {
                flood.run();
                return null;
            });
            try {
                for (Action action : settings.actions()) {
                    progress.accept(action.toString());
                    acts.add(stage.perform(action, settings.seconds() / settings.actions().size()));
                }
                flood.stop();
                // A flood gives up by itself when no payment ends any more.
                while (!stage.holds(TELL_SECONDS, "the last payments to end", payments::isDone)) {
                    progress.accept("waiting for the last payments");
                }
                payments.get();
            } finally {
                threads.shutdownNow();
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException("the payments have failed", failed);
        }
        return acts;
    }
}
