package lnhub.load.flood;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import lnhub.actors.jamming.ReputationUpkeep;
import lnhub.load.flood.Payment.Outcome;
import lnhub.load.report.FloodReport;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.Folders;
import org.HdrHistogram.Histogram;

/** A flood from its first channel to its report. */
public final class FloodRun {
    private static final long REST_SECONDS = 60;
    private static final double NANOS_PER_MS = 1e6;
    private static final int PERCENTILES_PER_HALF = 5;

    private final FloodSettings settings;
    private final Consumer<String> progress;
    private final Flood flood;
    private volatile Runnable endSurroundings = () -> { };

    /** @param progress is told what happens, a line at a time */
    public FloodRun(FloodSettings settings, Consumer<String> progress) {
        this.settings = settings.recorded();
        this.progress = progress;
        this.flood = new Flood(settings);
    }

    /** Nothing new is sent; the report is about what there was. By any thread. */
    public void stop() {
        flood.stop();
        // What is under way to peers that are away ends only when they are back.
        endSurroundings.run();
    }

    /** @throws IllegalStateException when the flood could not begin */
    public FloodReport run() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("flood-");
        FloodSettings.Crowd wanted = settings.crowd();
        int channels = wanted.size() * wanted.channelsEach();
        progress.accept("a hub with " + channels + " channels to " + wanted.size() + " peers");
        boolean held = false;
        try (flood; FloodedHub flooded = FloodedHub.open(settings, folder, flood);
                FloodTower tower = new FloodTower(settings.surroundings().tower(), flooded.hub().client())) {
            FloodReport report = flood(flooded);
            tower.summary().ifPresent(progress);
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

    private FloodReport flood(FloodedHub flooded) throws IOException, InterruptedException {
        HubUnderTest hub = flooded.hub();
        CryptoFloor floor = new CryptoFloor();
        progress.accept("warming up with " + settings.length().warmUp() + " payments");
        flood.warmUp();
        Jam jam = attack(flooded);
        progress.accept("measuring");
        Answers answers = new Answers(hub, flood.measurements());
        Spent spent = new Spent(hub, flooded.crowd());
        floor.begin();
        ByMinute byMinute = new ByMinute(hub, flood.measurements(), floor);
        Surroundings surroundings = flooded.surroundings(flood.measurements());
        endSurroundings = surroundings::close;
        try (floor; byMinute; answers; surroundings;
                Progress _ = new Progress(flood.measurements(), settings.length(), progress)) {
            flood.run();
        }
        spent.end();
        int jammingHtlcs = jam.heldHtlcs();
        jam.stop();
        List<String> faults = new ArrayList<>(flood.measurements().wrong());
        faults.addAll(flooded.crowd().faults());
        List<String> lost = lost(hub, flooded.conservation());
        faults.addAll(lost);
        faults.addAll(hub.signerFaults());
        if (settings.hub().running().isPresent()) {
            faults.addAll(close(flooded));
        }
        return report(hub, spent, floor, byMinute.minutes(), answers.mostMs(), jammingHtlcs, lost.isEmpty(), faults);
    }

    /** Returns when the hub takes no more of the jam, also after its kill; at once if there is neither. */
    private Jam attack(FloodedHub flooded) throws IOException, InterruptedException {
        if (settings.crowd().jamming().isOn()) {
            progress.accept("jamming until the hub refuses");
        }
        Jam jam = flood.jam(flooded.crowd().peers());
        jam.awaitFull();
        if (settings.surroundings().killHub()) {
            // The warm-up stands for a history of weeks, which would have been stored.
            Thread.sleep(ReputationUpkeep.PAUSE.multipliedBy(2));
            progress.accept("killing the hub, and starting it again");
            flooded.killAndRestart();
            jam.awaitFull();
        }
        return jam;
    }

    /** A hub that stays is to keep no channel. @return what is wrong if it does: the report must not be lost for it */
    private List<String> close(FloodedHub flooded) throws InterruptedException {
        progress.accept("closing the channels");
        try {
            flooded.crowd().closeChannels(flooded.hub().coins());
            return List.of();
        } catch (RuntimeException kept) {
            return List.of("channels are left: " + kept.getMessage());
        }
    }

    /** The hub may write, and show, the end of the last payments a moment later. */
    public static List<String> lost(HubUnderTest hub, Conservation conservation)
            throws IOException, InterruptedException {
        List<String> lost = new ArrayList<>();
        new Await(REST_SECONDS).holds("the channels to come to rest", () -> {
            lost.clear();
            lost.addAll(hub.faults(conservation));
            return conservation.isAtRest() && lost.isEmpty();
        });
        if (lost.isEmpty() && !conservation.isAtRest()) {
            lost.add("channels have not come to rest within " + REST_SECONDS + " s");
        }
        return lost;
    }

    private FloodReport report(HubUnderTest hub, Spent spent, CryptoFloor floor, List<FloodReport.Minute> minutes,
            double answerMs, int jammingHtlcs, boolean conserved, List<String> wrong) throws IOException {
        Measurements m = flood.measurements();
        Histogram latency = m.latency();
        long settled = m.count(Outcome.SETTLED);
        double each = Math.max(1, settled);
        Map<String, Double> split = new LinkedHashMap<>();
        spent.hubMsBy().forEach((part, ms) -> split.put(part.words(), ms / each));
        return new FloodReport(settled, m.failed(), m.count(Outcome.FAILED_AS_EXPECTED), m.count(Outcome.REFUSED),
                m.count(Outcome.UNSENT), 100.0 * settled / Math.max(1, m.ended() - m.count(Outcome.FAILED_AS_EXPECTED)),
                jammingHtlcs, m.elapsedSeconds(), settled / Math.max(1e-3, m.elapsedSeconds()),
                ms(latency, 50), ms(latency, 90), ms(latency, 99), latency.getMaxValue() / NANOS_PER_MS,
                spent.hubMs() / each, split, spent.databaseMs() / each, spent.signerMs() / each,
                (spent.peersMs() - floor.spentMs()) / each, floor.ms(),
                spent.htlcSignatures() / (double) Math.max(1, spent.commitments()),
                spent.commitments() / each, spent.peersHtlcSignatures() / each, spent.journalFor(each), hub.memory(),
                answerMs, conserved, wrong, m.seconds(), minutes, latencies(latency), settings.byName());
    }

    private static List<FloodReport.Latency> latencies(Histogram histogram) {
        List<FloodReport.Latency> latencies = new ArrayList<>();
        histogram.percentiles(PERCENTILES_PER_HALF).forEach(value -> {
            if (value.getTotalCountToThisValue() < histogram.getTotalCount()) {
                latencies.add(new FloodReport.Latency(value.getPercentileLevelIteratedTo(),
                        value.getValueIteratedTo() / NANOS_PER_MS));
            }
        });
        return latencies;
    }

    private static double ms(Histogram latency, double percentile) {
        return latency.getValueAtPercentile(percentile) / NANOS_PER_MS;
    }
}
