package lnhub.node.membership;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.cluster.typed.JoinSeedNodes;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.persistence.journal.CountedJournal;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Processes.Row;
import lnhub.persistence.tables.Processes.Stage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process among those that run the node. They find each other in the journal's database: whoever starts joins
 * the cluster of those that are there, and the one that started first founds it when there is none. A node whose
 * configuration knows no cluster is alone, and does not start while another process runs it.
 */
public final class Membership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final Duration HEARTBEAT = Duration.ofSeconds(2);
    private static final Duration DEAD = Processes.DEAD;
    /** After an outage of the database whoever is alive is heard of again within this. */
    private static final Duration DOUBT = Duration.ofSeconds(5);
    private static final Duration ASK_AGAIN = Duration.ofMillis(500);
    /** The same doubt for who has long been asking: a stall, or a clock that is set, makes all seem dead at once. */
    private static final long LOOKS_IN_DOUBT = DOUBT.dividedBy(ASK_AGAIN);
    private static final Duration JOIN_WITHIN = Duration.ofSeconds(60);
    /** Without word from the chain for so long a process can protect no channel, nor pay for a claim. */
    private static final Duration DEAF = Duration.ofMinutes(10);
    /** Heartbeats beside one that hears the chain: where all ask the same bitcoind, all hear of it again by then. */
    private static final int LEAVES_AFTER = 60;
    /** The same after a start: its bitcoind may have been away, and need some time. */
    private static final int LEAVES_AFTER_START = 360;

    private final Processes processes;
    private final String id;
    private final String past;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            task -> Thread.ofPlatform().daemon().name("membership").unstarted(task));
    private volatile Stage stage = Stage.STARTING;
    private String address = "";
    private final Runnable excluded;
    private boolean begun;
    /** From then on it may have hosted something. */
    private volatile boolean askedToJoin;
    private volatile boolean away;
    private volatile long listedNanos = System.nanoTime();
    private boolean broken;
    private volatile Optional<ActorSystem> joined = Optional.empty();
    private final Absentees absentees;
    /** While this one joins: at how many looks a heartbeat of another was its last. */
    private final Map<Map.Entry<String, Instant>, Integer> looks = new HashMap<>();
    private Supplier<Duration> chainSilent = () -> Duration.ZERO;
    private volatile Optional<DatabaseEpoch> epoch = Optional.empty();
    private Optional<VersionWatch> versions = Optional.empty();
    private Runnable outdone = () -> { };
    private int besideHearing;
    private boolean hasHeard;

    /**
     * @param id       of this process, a new one at each start
     * @param past     the process that this one comes after, which has ended for certain; or empty
     * @param excluded told, once at least, when another process has taken this one's place
     */
    public Membership(Processes processes, String id, String past, Runnable excluded) {
        this.processes = processes;
        this.id = id;
        this.past = past;
        this.excluded = excluded;
        this.absentees = new Absentees(processes, id);
    }

    /** From now on it is heard of in no older database: whoever starts there would take it for the latest. */
    public synchronized void vouchBy(DatabaseEpoch epoch) {
        this.epoch = Optional.of(epoch);
    }

    /** From now on each heartbeat looks at the cluster version. */
    public synchronized void watch(VersionWatch versions) {
        this.versions = Optional.of(versions);
    }

    /**
     * A member that hears nothing of the chain leaves to the others what it has, if they do: the node's wallet too.
     *
     * @param chainSilent for how long the chain has not been heard of, or nothing of it could be recorded
     * @param outdone     told when this process is to end for it
     */
    public synchronized void follow(Supplier<Duration> chainSilent, Runnable outdone) {
        this.chainSilent = chainSilent;
        this.outdone = outdone;
    }

    /**
     * For a node that is to be alone, before it does anything with the database. One that was only frozen, and not
     * dead, notices while this one still starts.
     *
     * @throws IllegalStateException when another process runs this node
     */
    public void alone() throws SQLException {
        refuse(begin("").stream(), "hub.cluster.enabled is false here");
    }

    /** @throws IllegalStateException when a process runs this node that means to be alone */
    public void inCluster(ActorSystem system) throws SQLException {
        List<Row> others = begin(Cluster.get(Adapter.toTyped(system)).selfMember().address().toString());
        SameDatabase.answer(system, id, processes, this::lacksDatabase);
        refuse(others.stream().filter(row -> row.address().isEmpty()), "its hub.cluster.enabled is false");
    }

    private List<Row> begin(String ownAddress) throws SQLException {
        address = ownAddress;
        Duration dead = awaitSilent();
        begun = true;
        List<Row> others = processes.start(id, past, ownAddress, dead).stream().filter(row -> !row.id().equals(id))
                .toList();
        listedNanos = System.nanoTime();
        timer.scheduleWithFixedDelay(this::beat, HEARTBEAT.toMillis(), HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS);
        return others;
    }

    /** Those whom this start would strike off may have been kept from the database until now, as it was itself. */
    private Duration awaitSilent() throws SQLException {
        Predicate<Row> inTheWay = row -> !row.id().equals(past) && (address.isEmpty() || row.address().isEmpty());
        // After a long outage their pools try only every five seconds.
        return processes.awaitHeartbeats(DEAD, () -> {
            List<Duration> silences = processes.all().stream().filter(inTheWay).map(Row::silent).sorted().toList();
            // Beside one that is heard of this start is refused: the wait for another must not count against that one.
            return !silences.isEmpty() && silences.getLast().compareTo(DEAD) >= 0
                    && silences.getFirst().compareTo(Processes.HEARD_LATELY) >= 0;
        });
    }

    private static void refuse(Stream<Row> others, String why) {
        others.findFirst().ifPresent(other -> {
            throw new IllegalStateException("another process runs this node" + (other.address().isEmpty() ? ""
                    : " at " + other.address()) + ", last heard of " + other.silent().toMillis() + " ms ago, and "
                    + why + ": stop it, or set hub.cluster.enabled = true in both");
        });
    }

    /** Blocks until this process is a member of the node's cluster. A process alone is a cluster of one. */
    public void join(ActorSystem system) throws SQLException {
        Cluster cluster = Cluster.get(Adapter.toTyped(system));
        CompletableFuture<Void> up = new CompletableFuture<>();
        akka.cluster.Cluster.get(system).registerOnMemberUp(() -> up.complete(null));
        SameDatabase database = new SameDatabase(system, id, processes.url());
        long began = System.nanoTime();
        List<Address> asked = List.of();
        while (!up.isDone()) {
            // Whoever was let in waits, say until a dead one is given up. Those that are there are well, whatever the
            // database has heard of them: it may have only just come back.
            List<Address> now = akka.cluster.Cluster.get(system).state().members().size() > 1 ? asked
                    : whomToJoin(cluster.selfMember().address(), database.waited());
            boolean founds = now.equals(List.of(cluster.selfMember().address()));
            List<Address> whom = founds ? now : sharing(database, now, asked);
            if (!whom.isEmpty() && !whom.equals(asked) && (!founds || processes.found(id, DEAD))) {
                asked = whom;
                askedToJoin = true;
                tell(cluster, whom);
            }
            if (System.nanoTime() - began > JOIN_WITHIN.toNanos()) {
                throw new IllegalStateException("no process of this node took this one into its cluster within "
                        + JOIN_WITHIN.toSeconds() + " s; asked were " + now + database.adviceOn(now));
            }
            awaitShortly(up);
        }
        // Not beside a heartbeat, which would say once more that it starts.
        synchronized (this) {
            stage = Stage.MEMBER;
            processes.heard(id, stage, epoch.map(DatabaseEpoch::seen));
            joined = Optional.of(system);
        }
    }

    /** @param asked to let this process in: if any were, it may have hosted something by now */
    private List<Address> sharing(SameDatabase database, List<Address> others, List<Address> asked) {
        try {
            return database.sharedWith(others);
        } catch (IllegalStateException refused) {
            if (asked.isEmpty()) {
                epoch.ifPresent(DatabaseEpoch::withdraw);
            }
            throw refused;
        }
    }

    /** @return false when others go on without this process: it ends for that reason then, as at a heartbeat */
    public boolean isListed() throws SQLException {
        // Its row outlasts the hand-over of the wallet, which does not wait for an opening that is slow.
        if (joined.flatMap(system -> CoordinatedShutdown.get(system).getShutdownReason()).isPresent()) {
            throw new SQLException("this process is ending");
        }
        boolean listed = processes.all().stream().anyMatch(row -> row.id().equals(id));
        if (!listed) {
            notListed();
        }
        return listed;
    }

    /** A backup from before this start lacks the row too: then that is why the process ends. */
    private void notListed() throws SQLException {
        try {
            markIfOlder();
        } finally {
            excluded.run();
        }
    }

    /** Who ends may be the only one to know, and the epoch's own look is up to ten seconds away. */
    private void markIfOlder() throws SQLException {
        if (epoch.isPresent() && !processes.follows(epoch.get().seen())) {
            epoch.get().foundOlder();
        }
    }

    /** Whether the last heartbeat has failed. */
    public boolean lacksDatabase() {
        return away;
    }

    /** Whether the database has not heard of this process for so long that another one may have taken its place. */
    public boolean mayBeReplaced() {
        return System.nanoTime() - listedNanos >= DEAD.toNanos();
    }

    private static void tell(Cluster cluster, List<Address> whom) {
        if (whom.equals(List.of(cluster.selfMember().address()))) {
            cluster.manager().tell(Join.create(whom.getFirst()));
        } else if (!whom.isEmpty()) {
            LOG.info("joining the cluster of {}", whom);
            cluster.manager().tell(new JoinSeedNodes(whom));
        }
    }

    /** Whom to join may have changed meanwhile. */
    private static void awaitShortly(CompletableFuture<Void> up) {
        CompletableFuture.anyOf(up, new CompletableFuture<>().completeOnTimeout(null, ASK_AGAIN.toMillis(),
                TimeUnit.MILLISECONDS)).join();
    }

    /** Members first; else the process that started first founds, once it is sure that no member is left. */
    private List<Address> whomToJoin(Address self, Duration waited) throws SQLException {
        if (address.isEmpty()) {
            return List.of(self);
        }
        List<Row> rows = processes.all().stream().filter(row -> !row.address().isEmpty()).toList();
        boolean recently = waited.compareTo(DOUBT) < 0;
        // Who had this address has ended. Told to ask it first, Akka would found a cluster when the others are slow.
        List<Row> members = rows.stream().filter(row -> row.isMember() && !row.address().equals(address))
                .filter(row -> lookAt(row) < LOOKS_IN_DOUBT || recently || row.silent().compareTo(DEAD) < 0).toList();
        if (!members.isEmpty()) {
            return members.stream().map(row -> parse(row.address())).toList();
        }
        Row first = rows.stream().filter(row -> row.id().equals(id) || row.silent().compareTo(DEAD) < 0)
                .findFirst().orElseThrow(() -> new IllegalStateException("this process is not in the database"));
        // One that still starts is not joined: who let it in may have died, and restarts would pass that cluster on.
        return first.id().equals(id) ? List.of(self) : List.of();
    }

    private int lookAt(Row row) {
        return looks.merge(Map.entry(row.id(), row.heardAt()), 1, Integer::sum);
    }

    private static Address parse(String address) {
        return AddressFromURIString.parse(address);
    }

    /** A timer never runs a task again that has let something out, and tells nobody. */
    private void beat() {
        try {
            heartbeat();
            broken = false;
        } catch (RuntimeException | Error failed) {
            if (!broken) {
                LOG.error("a heartbeat has failed: if that goes on, another process may take this one's place", failed);
            }
            broken = true;
        }
    }

    /** Of an outage of the database it tells for all who need it: once when it begins, and once when it ends. */
    synchronized void heartbeat() {
        boolean deaf = joined.isPresent() && chainSilent.get().compareTo(DEAF) >= 0;
        try {
            // An idle node writes nothing else.
            CountedJournal.asked(this);
            boolean listed = processes.heard(id, deaf ? Stage.DEAF : stage, epoch.map(DatabaseEpoch::seen));
            CountedJournal.answered(this);
            if (listed) {
                listedNanos = System.nanoTime();
            } else {
                notListed();
            }
            if (away) {
                LOG.warn("the database answers again");
            }
            away = false;
            if (versions.isPresent()) {
                versions.get().look(processes);
            }
            if (joined.isPresent()) {
                List<Row> rows = processes.all();
                absentees.look(joined.get(), rows);
                leaveIfOutdone(deaf, rows);
            }
        } catch (SQLException | RuntimeException failed) {
            if (!away) {
                LOG.warn("the database does not answer: until it does, no channel can go on, and another process may "
                        + "take this one's place: {}", reason(failed));
            }
            away = true;
            absentees.countAnew();
        }
    }

    private void leaveIfOutdone(boolean deaf, List<Row> rows) {
        boolean othersHear = rows.stream().anyMatch(row -> row.stage() == Stage.MEMBER && !row.id().equals(id)
                && row.silent().compareTo(DEAD) < 0);
        hasHeard |= !deaf;
        besideHearing = deaf && othersHear ? besideHearing + 1 : 0;
        if (besideHearing == (hasHeard ? LEAVES_AFTER : LEAVES_AFTER_START)) {
            outdone.run();
        }
    }

    /** In one line. Of a pool without connections the cause says why it has none. */
    private static String reason(Exception failed) {
        Throwable why = failed.getCause() == null ? failed : failed.getCause();
        return String.valueOf(why.getMessage()).lines().findFirst().orElse("");
    }

    @Override
    public void close() {
        timer.shutdownNow();
        if (begun) {
            try {
                markIfOlder();
                processes.gone(id);
            } catch (SQLException failed) {
                LOG.warn("the database does not hear that this process ends: elsewhere the node can start in {} s: {}",
                        DEAD.toSeconds(), reason(failed));
            }
        }
        if (!askedToJoin && epoch.isPresent()) {
            try {
                epoch.get().withdrawUnlessEvidence();
            } catch (SQLException away) {
                LOG.debug("this start's row stays in hub_epoch", away);
            }
        }
        CountedJournal.answered(this);
    }
}
