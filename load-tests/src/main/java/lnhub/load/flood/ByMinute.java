package lnhub.load.flood;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import lnhub.load.flood.Payment.Outcome;
import lnhub.load.report.FloodReport;

/** What each minute of a flood has cost: whether a hub gets dearer, or grows, the longer it runs. */
final class ByMinute implements AutoCloseable {
    private static final int LAST_WORDS_SECONDS = 30;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<FloodReport.Minute> minutes = new ArrayList<>();
    private final HubUnderTest hub;
    private final Measurements measurements;
    private final CryptoFloor floor;
    private long settled;
    private double cpuMs;

    /** From now on. */
    ByMinute(HubUnderTest hub, Measurements measurements, CryptoFloor floor) {
        this.floor = floor;
        this.hub = hub;
        this.measurements = measurements;
        this.cpuMs = hub.spent().getCpuMs();
        timer.scheduleAtFixedRate(this::look, 1, 1, TimeUnit.MINUTES);
    }

    private void look() {
        try {
            long settledNow = measurements.count(Outcome.SETTLED);
            double cpuNow = hub.spent().getCpuMs();
            FloodReport.Memory memory = hub.memory();
            minutes.add(new FloodReport.Minute(settledNow - settled, cpuNow - cpuMs, floor.msOfLast(60),
                    memory.heapBytes(), memory.diskBytes()));
            settled = settledNow;
            cpuMs = cpuNow;
        } catch (IOException | RuntimeException silent) {
            measurements.wrong("the hub does not say what it has spent: " + silent);
        }
    }

    /** Full minutes only. */
    List<FloodReport.Minute> minutes() {
        return List.copyOf(minutes);
    }

    @Override
    public void close() throws InterruptedException {
        timer.shutdown();
        if (!timer.awaitTermination(LAST_WORDS_SECONDS, TimeUnit.SECONDS)) {
            timer.shutdownNow();
        }
    }
}
