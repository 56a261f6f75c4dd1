package lnhub.load.drill;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import lnhub.load.drill.Gaps.Longest;
import lnhub.load.flood.FloodedHub;
import lnhub.load.flood.HubUnderTest;
import lnhub.load.flood.Measurements;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.peer.SyntheticPeer;
import lnhub.load.report.DrillReport;
import lnhub.node.NodeFile;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.SignerProcesses;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetInfoResponse;

/** The hub's processes while something happens to them, and what is seen of it. Whatever ends is started again. */
final class Stage {
    private static final long PATIENCE_SECONDS = 120;
    private static final int CHANNELS_A_SECOND = 20;

    private final HubUnderTest hub;
    private final LocalCluster cluster;
    private final Supplier<List<Member>> members;
    /** Those that pay and are paid. */
    private final List<SyntheticPeer> payers;
    private final long patienceSeconds;
    private final BooleanSupplier goOn;
    private final Gaps gaps;
    private final Measurements payments;
    private final SplittableRandom chance;
    private final Timeline timeline;
    private final Optional<Releases> releases;
    private final Optional<SignerWatch> signer;
    private final List<String> wrong = new ArrayList<>();
    private Disturbance disturbance;

    /**
     * @param gaps are told of payments
     * @param releases if there is to be an upgrade
     * @param progress is told what happens, a line at a time
     */
    Stage(FloodedHub hub, Gaps gaps, Measurements payments, DrillSettings settings, Optional<Releases> releases,
            Consumer<String> progress) {
        this.releases = releases;
        this.hub = hub.hub();
        this.cluster = this.hub.cluster().orElseThrow();
        this.members = this.hub::members;
        this.payers = hub.payers();
        this.payments = payments;
        this.signer = cluster.signer().map(SignerWatch::new);
        List<SyntheticChannel> busy = payers.stream().flatMap(peer -> peer.channels().stream()).toList();
        List<SyntheticChannel> channels = hub.crowd().peers().stream().flatMap(peer -> peer.channels().stream())
                .toList();
        this.patienceSeconds = PATIENCE_SECONDS + channels.size() / CHANNELS_A_SECOND
                + 2L * busy.size() / settings.rate();
        this.gaps = gaps;
        // A round and a half: each payment is one for two channels.
        gaps.askAfter(Duration.ofSeconds(3L * busy.size()).dividedBy(4L * settings.rate()));
        this.chance = new SplittableRandom(settings.seed());
        this.timeline = new Timeline(progress);
        List<SyntheticPeer> peers = hub.crowd().peers();
        timeline.watch(() -> peers.stream().allMatch(SyntheticPeer::isConnected),
                "some peers have lost the hub", "reconnection: every peer is connected");
        goOn = () -> channels.stream().allMatch(SyntheticChannel::isUp);
        timeline.watch(() -> busy.stream().allMatch(SyntheticChannel::isUp),
                "some busy channels stand still", "every busy channel goes on");
        timeline.watch(goOn,
                "some channels stand still", "reestablish: every channel goes on");
        watchMoves(channels.size());
        signer.ifPresent(watch -> timeline.watch(watch::answers, "the signer is away", "a signer answers"));
    }

    private void watchMoves(int channels) {
        Hosting hosting = new Hosting(() -> CompletableFuture.supplyAsync(members, Thread::startVirtualThread),
                channels, () -> !goOn.getAsBoolean() || gaps.isAnyTouched(), System::nanoTime);
        timeline.watch(hosting::isComplete,
                "some channels have no process, or the hub does not know", "shards: every channel has a process");
        Recovery recovery = new Recovery(() -> CompletableFuture.supplyAsync(this::awake, Thread::startVirtualThread),
                channels, System::nanoTime);
        timeline.watch(() -> recovery.isComplete(hosting.isComplete()),
                "some channels may have to be read anew", "recovery: every channel is read from the journal");
    }

    private int awake() {
        GetInfoResponse info = hub.client().lightning().getInfo(GetInfoRequest.getDefaultInstance());
        return info.getNumActiveChannels() + info.getNumInactiveChannels();
    }

    LocalCluster cluster() {
        return cluster;
    }

    NodeClient client() {
        return hub.client();
    }

    NodeClient client(NodeFile process) {
        return hub.client(process);
    }

    Releases releases() {
        return releases.orElseThrow();
    }

    /** When it does not hold, that is wrong, and the drill goes on. */
    void expect(String what, boolean holds) {
        if (!holds) {
            wrong.add("it is not so that " + what);
            note(wrong.getLast());
        }
    }

    int anyProcess() {
        return chance.nextInt(cluster.size());
    }

    /** Just before something happens to processes, and again before each next step: it notes what is where. */
    void turn() throws IOException, InterruptedException {
        boolean first = !disturbance.hasTurned();
        endTurn();
        if (first) {
            // The asking is no part of it.
            timeline.begin();
        }
    }

    private void endTurn() throws IOException, InterruptedException {
        AtomicReference<Whereabouts> now = new AtomicReference<>(Whereabouts.UNKNOWN);
        until("the hub to say what is where", () -> {
            Whereabouts.ask(hub).ifPresent(now::set);
            return now.get() != Whereabouts.UNKNOWN;
        });
        disturbance.turn(now.get());
    }

    /** The same, when it happens to this one. */
    void turnTo(int index) throws IOException, InterruptedException {
        turn();
        touch(cluster.process(index));
    }

    /** The same, when it happens to the active signer: once that has a standby, as a node in production has. */
    HubProcess turnToSigner() throws IOException, InterruptedException {
        SignerProcesses processes = cluster.signer().orElseThrow();
        until("the signer to have a standby", processes::areAllListening);
        turn();
        // No channel is elsewhere, as with the database.
        cluster.running().forEach(process -> disturbance.touch(process.pid()));
        return processes.awaitActive();
    }

    /** Notes the gap from now, when the signer has just failed, until a new payment has settled. */
    void awaitForward() throws IOException, InterruptedException {
        long failed = System.nanoTime();
        until("a forward without that signer", () -> gaps.hasSettledSince(failed));
        signer.orElseThrow().addGap(Duration.ofNanos(System.nanoTime() - failed));
        note("the hub forwards again");
    }

    Optional<SignerWatch> signer() {
        return signer;
    }

    /** What it hosted when the turn began, or had the connection of, is not elsewhere. */
    void touch(HubProcess process) {
        disturbance.touch(process.pid());
    }

    /** For the timeline. */
    void note(String what) {
        timeline.note(what);
    }

    /** What it took in vain to wait for. */
    List<String> wrong() {
        return wrong;
    }

    /** Lets it happen, and waits until the hub has got over it, and for so many seconds at least. */
    DrillReport.Act perform(Action action, long seconds) throws IOException, InterruptedException {
        timeline.begin();
        disturbance = new Disturbance(payers, gaps);
        long settled = payments.settled();
        long retried = payments.retried();
        long failed = payments.unpaid();
        action.happen(this);
        if (seconds == 0) {
            awaitRecovery(); // the next one is to meet a cluster that is not at rest
        } else {
            awaitSettled(); // else the next one is blamed for channels that move back, or meets an empty process
        }
        // Else the next action would be blamed for those that fail.
        long recovered = System.nanoTime();
        until("the payments of that time to end", () -> gaps.haveEnded(recovered));
        pause(seconds - (long) timeline.seconds());
        endTurn();
        gaps.silences().forEach(timeline::silence);
        List<Path> logs = IntStream.range(0, cluster.size()).mapToObj(i -> cluster.folder(i).resolve("hub.log"))
                .toList();
        DrillReport.Spread gap = disturbance.ofAll(Longest::gapNanos);
        return new DrillReport.Act(action.toString(), timeline.seconds(), payments.settled() - settled,
                payments.retried() - retried, payments.unpaid() - failed, gaps.longestPaymentMs(), gap.p50Ms(),
                gap.p99Ms(), gap.maxMs(), disturbance.ofAll(Longest::standstillNanos),
                disturbance.elsewhere(Longest::gapNanos), disturbance.elsewhere(Longest::standstillNanos),
                disturbance.otherHosts(), timeline.steps(logs));
    }

    /** Until a payment has settled over every channel that is not over yet now. @param means for the timeline */
    void awaitPayments(String means) throws IOException, InterruptedException {
        long now = System.nanoTime();
        if (until("payments to settle over every channel", () -> gaps.silentSince(now) == 0)) {
            note(means);
        }
    }

    /** The same, with all processes there again. */
    private void awaitRecovery() throws IOException, InterruptedException {
        boolean all = until("all processes to run", () -> cluster.running().size() == cluster.size());
        awaitPayments("payments settle over every channel" + (all ? ", and all processes run" : ""));
        until("every channel to go on", goOn::getAsBoolean);
    }

    /** As an operator does who goes on to the next process. */
    void awaitSettled() throws IOException, InterruptedException {
        awaitRecovery();
        LastAnswer settled = new LastAnswer(hub::isSettled);
        if (until("all processes to have settled", () -> settled.isYes() && goOn.getAsBoolean())) {
            note("all processes have settled");
        }
    }

    /** Time that passes, whatever happens. */
    void pause(long seconds) throws IOException, InterruptedException {
        holds(Math.max(0, seconds), "time to pass", () -> false);
    }

    /** Whether the hub's processes do not count on all of them any more. */
    boolean hasGivenUpOne() {
        try {
            return members.get().size() < cluster.size();
        } catch (StatusRuntimeException | NoSuchElementException notNow) {
            return false;
        }
    }

    /** When it takes too long, that is wrong, and the drill goes on. @return whether it has come to hold */
    boolean until(String what, Await.Condition condition) throws IOException, InterruptedException {
        boolean held = holds(patienceSeconds, what, condition);
        if (!held) {
            wrong.add("waited " + patienceSeconds + " s in vain for " + what);
            note(wrong.getLast());
        }
        return held;
    }

    /** Meanwhile there is a supervisor. @return whether it has come to hold in time */
    boolean holds(long seconds, String what, Await.Condition condition) throws IOException, InterruptedException {
        return new Await(seconds).holds(what, () -> {
            int before = cluster.running().size();
            int ended = cluster.supervise();
            if (ended > 0) {
                note(ended + " ended, started again");
            }
            if (cluster.running().size() > before) {
                note(cluster.running().size() + " of " + cluster.size() + " processes run");
            }
            if (signer.isPresent() && signer.get().supervise() > 0) {
                note("a signer ended, started again");
            }
            timeline.look();
            return condition.holds();
        });
    }
}
