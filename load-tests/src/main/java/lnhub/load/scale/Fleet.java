package lnhub.load.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import lnhub.load.flood.Flood;
import lnhub.load.flood.FloodRun;
import lnhub.load.flood.FloodSettings;
import lnhub.load.flood.FloodedHub;
import lnhub.load.report.ScaleReport;
import lnhub.ops.hubrpc.StatsResponse;

/** Hubs that are flooded at the same time and measured as one: a cluster, or several separate hubs. */
final class Fleet implements AutoCloseable {
    private final List<Flood> floods = new ArrayList<>();
    private final List<FloodedHub> hubs = new ArrayList<>();

    /** @param folder for its data and logs */
    void add(FloodSettings settings, Path folder) throws IOException, InterruptedException {
        Flood flood = new Flood(settings);
        floods.add(flood);
        hubs.add(FloodedHub.open(settings, Files.createDirectories(folder), flood));
    }

    void makeDialable() throws IOException, InterruptedException {
        for (FloodedHub hub : hubs) {
            hub.makeDialable();
        }
    }

    /** @param payments are divided evenly among the hubs */
    ScaleReport.Run run(int payments) throws InterruptedException {
        int each = payments / floods.size();
        List<StatsResponse> before = stats();
        long settledBefore = settled();
        long began = System.nanoTime();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Void> sent : threads.invokeAll(floods.stream().<Callable<Void>>map(flood -> () -> {
                flood.warmUp(each);
                return null;
            }).toList())) {
                sent.get();
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException("the payments have failed", failed.getCause());
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        List<StatsResponse> after = stats();
        double forwards = Math.max(1, settled() - settledBefore);
        LongSummaryStatistics cpuMs = growth(before, after, StatsResponse::getCpuMs);
        return new ScaleReport.Run(forwards / seconds, cpuMs.getSum() / forwards,
                growth(before, after, StatsResponse::getClusterMessagesSent).getSum() / forwards,
                cpuMs.getMax() / (double) Math.max(1, cpuMs.getSum()));
    }

    private long settled() {
        return floods.stream().mapToLong(Flood::settledInAll).sum();
    }

    private List<StatsResponse> stats() {
        return hubs.stream().flatMap(hub -> hub.hub().stats().stream()).toList();
    }

    private static LongSummaryStatistics growth(List<StatsResponse> before, List<StatsResponse> after,
            ToLongFunction<StatsResponse> counter) {
        return IntStream.range(0, before.size())
                .mapToLong(process -> counter.applyAsLong(after.get(process))
                        - counter.applyAsLong(before.get(process))).summaryStatistics();
    }

    /** Payments that did not end as they should, and balances that differ from the peers'. */
    List<String> faults() throws IOException, InterruptedException {
        List<String> faults = new ArrayList<>();
        floods.forEach(flood -> faults.addAll(flood.measurements().wrong()));
        for (FloodedHub hub : hubs) {
            faults.addAll(hub.crowd().faults());
            faults.addAll(FloodRun.lost(hub.hub(), hub.conservation()));
        }
        return faults;
    }

    @Override
    public void close() throws IOException {
        floods.forEach(Flood::close);
        closeHubs();
    }

    /** All of them, also if one fails. */
    private void closeHubs() throws IOException {
        if (!hubs.isEmpty()) {
            try (FloodedHub _ = hubs.removeLast()) {
                closeHubs();
            }
        }
    }
}
