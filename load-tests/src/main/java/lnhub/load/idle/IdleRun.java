package lnhub.load.idle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import lnhub.load.flood.Flood;
import lnhub.load.flood.FloodRun;
import lnhub.load.flood.FloodedHub;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.peer.SyntheticPeer;
import lnhub.load.report.IdleReport;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.Folders;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.SignerProcesses;
import lnhub.ops.hubrpc.MetricsRequest;

/** A hub with a few busy channels, then with many idle ones beside them, then killed and started again. */
public final class IdleRun {
    private static final double SECOND = 1e9;
    private static final long PATIENCE_SECONDS = 600;
    private static final int MEASURED_SECONDS = 24;
    private static final Pattern AWAKE = Pattern.compile("(?m)^hub_channels_awake (\\d+)");

    private final IdleSettings settings;
    private final int measuredSeconds;
    private final Consumer<String> progress;

    /** @param progress is told what happens, a line at a time */
    public IdleRun(IdleSettings settings, Consumer<String> progress) {
        this(settings, MEASURED_SECONDS, progress);
    }

    /** @param measuredSeconds for how long CPU is counted at rest: the shorter, the more the figures are chance */
    IdleRun(IdleSettings settings, int measuredSeconds, Consumer<String> progress) {
        this.settings = settings;
        this.measuredSeconds = measuredSeconds;
        this.progress = progress;
    }

    /** @throws IllegalStateException when it could not begin */
    public IdleReport run() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("idle-");
        progress.accept("a hub with " + settings.channels() + " channels, " + settings.busy() + " of them busy");
        boolean held = false;
        try (Flood flood = new Flood(settings.flood());
                FloodedHub hub = FloodedHub.open(settings.flood(), folder, flood, false)) {
            flood.warmUp();
            hub.settleIn();
            flood.warmUp();
            IdleReport report = measure(hub, flood);
            held = report.wrong().isEmpty();
            return report;
        } finally {
            if (held) {
                Folders.delete(folder);
            } else {
                progress.accept("the hub's data and logs are kept in " + folder);
            }
        }
    }

    private IdleReport measure(FloodedHub hub, Flood flood) throws IOException, InterruptedException {
        progress.accept("only the busy channels are there");
        IdleReport.Rest few = rest(hub);
        progress.accept("the peers of the others connect");
        hub.connectIdle();
        progress.accept("all are there");
        IdleReport.Rest full = rest(hub);
        List<IdleReport.Answer> answers = new ArrayList<>(settings.books() ? List.of() : lists(hub));
        progress.accept("the hub is killed and started again");
        IdleReport.Start start = startAgain(hub, flood);
        if (settings.books()) {
            answers.addAll(books(hub));
        }
        List<String> wrong = new ArrayList<>(hub.crowd().faults());
        wrong.addAll(flood.measurements().wrong());
        wrong.addAll(hub.hub().signerFaults());
        wrong.addAll(FloodRun.lost(hub.hub(), hub.conservation()));
        List<SyntheticChannel> all = channels(hub.crowd().peers());
        return new IdleReport(all.size(), all.size() - channels(hub.payers()).size(), few, full, answers, start,
                wrong);
    }

    private static List<SyntheticChannel> channels(List<SyntheticPeer> peers) {
        return peers.stream().flatMap(peer -> peer.channels().stream()).toList();
    }

    private List<IdleReport.Answer> lists(FloodedHub hub) {
        progress.accept("its lists are asked for");
        fillHistory(hub);
        return Lists.measure(hub.hub().client(), settings.forwards());
    }

    /** After the restart, whose order of channels these forwards would change. */
    private List<IdleReport.Answer> books(FloodedHub hub) throws IOException, InterruptedException {
        fillHistory(hub);
        return new BookTimes(hub.hub(), progress).measure(settings.forwards());
    }

    private void fillHistory(FloodedHub hub) {
        try {
            OldForwards.write(hub.hub().cluster().orElseThrow().database(), settings, progress);
        } catch (SQLException failed) {
            throw new IllegalStateException("the history could not be written: " + failed.getMessage(), failed);
        }
    }

    // --- at rest ---

    private IdleReport.Rest rest(FloodedHub hub) throws IOException, InterruptedException {
        // What has just happened still costs something: the compiler has its own time.
        pause(measuredSeconds + measuredSeconds / 4);
        int blocks = measuredSeconds / 2;
        long aliveBytes = hub.hub().aliveBytes();
        double quietMs = spentMs(hub, 0);
        double withBlocksMs = spentMs(hub, blocks);
        return new IdleReport.Rest(aliveBytes, quietMs / measuredSeconds, (withBlocksMs - quietMs) / blocks,
                awake(hub));
    }

    private static int awake(FloodedHub hub) {
        return AWAKE.matcher(hub.hub().client().hub().metrics(MetricsRequest.getDefaultInstance()).getText())
                .results().map(match -> Integer.parseInt(match.group(1))).findFirst()
                .orElseThrow(() -> new IllegalStateException("the hub's metrics lack hub_channels_awake"));
    }

    /** @param blocks that come meanwhile, one a second */
    private long spentMs(FloodedHub hub, int blocks) throws IOException, InterruptedException {
        long beganMs = hub.hub().cpuMs();
        for (int second = 0; second < measuredSeconds; second++) {
            if (second < blocks) {
                hub.hub().coins().mineBlocks(1);
            }
            pause(1);
        }
        return hub.hub().cpuMs() - beganMs;
    }

    private static void pause(long seconds) throws IOException, InterruptedException {
        new Await(seconds).holds("time to pass", () -> false);
    }

    // --- started again ---

    private static IdleReport.Start startAgain(FloodedHub hub, Flood flood) throws IOException, InterruptedException {
        LocalCluster cluster = hub.hub().cluster().orElseThrow();
        List<SyntheticChannel> busy = channels(hub.payers());
        List<SyntheticChannel> all = channels(hub.crowd().peers());
        cluster.kill(0);
        Optional<SignerProcesses> signer = cluster.signer();
        if (signer.isPresent()) {
            signer.get().processes().getFirst().kill();
        }
        new Await(PATIENCE_SECONDS).until("the peers to lose the hub",
                () -> all.stream().noneMatch(SyntheticChannel::isUp));
        long began = System.nanoTime();
        if (signer.isPresent()) {
            signer.get().supervise();
        }
        double runs = until(began, "the hub to run", () -> {
            cluster.supervise();
            return !cluster.running().isEmpty();
        });
        double busyUp = until(began, "the busy channels", () -> busy.stream().allMatch(SyntheticChannel::isUp));
        long busyCpuMs = hub.hub().cpuMs();
        flood.warmUp(busy.size()); // each has one attempt: a refusal is a fault
        double paid = (System.nanoTime() - began) / SECOND;
        double allUp = until(began, "all channels", () -> all.stream().allMatch(SyntheticChannel::isUp));
        return new IdleReport.Start(runs, busyUp, busyCpuMs, paid, allUp, hub.hub().cpuMs(),
                hub.hub().signerCpuMs());
    }

    private static double until(long began, String what, Await.Condition condition)
            throws IOException, InterruptedException {
        new Await(PATIENCE_SECONDS).until(what, condition);
        return (System.nanoTime() - began) / SECOND;
    }
}
