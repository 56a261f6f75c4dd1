package lnhub.node.membership;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.sql.DataSource;
import lnhub.actors.channel.ChannelEntity;
import lnhub.actors.messages.Entities;
import lnhub.node.config.NodeConfig.OlderDatabase;
import lnhub.ops.access.DataFiles;
import lnhub.ops.access.ImpatientDisk;
import lnhub.persistence.journal.LatestDatabase;
import lnhub.persistence.tables.Epoch;
import lnhub.persistence.tables.Epoch.Seen;
import lnhub.persistence.tables.Identity;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognises a database that was restored from an older backup, or that is not the one this node worked with: its
 * epoch lacks the one in the file {@code epoch} of the data folder. While the node runs both advance, the
 * database's first. (The safety invariant "never publish a revoked commitment"; what was signed within the last
 * {@link #INTERVAL} before the backup's successor was lost is found by the peers' channel_reestablish only.)
 */
public final class DatabaseEpoch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseEpoch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    /** After an outage of the database, by whoever waits for its answer or for a connection when it comes back. */
    private static final Duration HEARD_WITHIN = Duration.ofSeconds(20);
    /** Epochs by which processes differ that were stopped one after the other: ten minutes of a single one. */
    private static final long STOPPED_TOGETHER = 60;
    /** Advances after which a run is no part of a crash loop, and a backup of the folder may well name it: an hour. */
    private static final int LASTING = 360;
    private static final String FILE = "epoch";
    private static final String ADOPTED = "adopted";
    private static final String BRIEF = "brief";
    private static final String AT = "at=";
    private static final String MADE = "made=";
    private static final String OLDER = "the database lacks what this process had written to it: a standby that was "
            + "behind has taken over, or a backup was restored. Bring the latest database, or see "
            + "hub.journal.older-database";

    private final Path file;
    private final ImpatientDisk disk = new ImpatientDisk();
    private final DataSource tables;
    private final Optional<Identity.Owner> owner;
    private final Set<String> lost;
    private final Consumer<String> older;
    private final Noted beforeStart;
    private volatile Noted last;
    private volatile long advancedNanos = System.nanoTime();
    private long advances;
    private boolean withdrawn;
    private boolean hasSeenOlder;
    /** Whether this start was the first on its database, which therefore is no copy. */
    private boolean founded;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            task -> Thread.ofPlatform().daemon().name("epoch").unstarted(task));

    /**
     * What the file says.
     *
     * @param adopted the folder was new and the database was not, and nothing was recovered from here since:
     *     however long it has run with it, it cannot vouch that it was not a backup
     * @param brief   the run has not been {@link #LASTING}: the next start retires its row
     * @param made    see {@link Schema#madeAt}; 0 where it is not known
     */
    private record Noted(Seen seen, boolean adopted, boolean brief, long made) {
    }

    private DatabaseEpoch(Path file, DataSource tables, Optional<Identity.Owner> owner, Noted beforeStart, Noted last,
            Set<String> lost, Consumer<String> older) {
        this.file = file;
        this.tables = tables;
        this.owner = owner;
        this.beforeStart = beforeStart;
        this.last = last;
        this.lost = lost;
        this.older = older;
    }

    /**
     * Before anything is written to it: a dump may be about to be restored, and brings no channel into tables that are
     * there already.
     *
     * @throws IllegalStateException when the folder has worked with a database, this one is nobody's, and
     *     {@code policy} is to refuse an older one
     */
    public static void refuseEmpty(Path folder, DataSource tables, OlderDatabase policy)
            throws IOException, SQLException {
        if (policy == OlderDatabase.REFUSE && read(folder.resolve(FILE)).seen().epoch() != 0
                && Identity.owner(tables).isEmpty()) {
            throw new IllegalStateException("the database is empty, but this node has worked with one before; nothing"
                    + " was written to it. Check hub.journal, or restore your dump to its end before the next start."
                    + " Only if there is none, set hub.journal.older-database to recover, and restore channel.backup"
                    + OlderDatabaseOnce.ADVICE);
        }
    }

    /**
     * @param older told why the process must end, when an older database takes the place of this one while it runs;
     *     the next start judges
     * @throws IllegalStateException when the database is older and {@code policy} is to refuse it
     */
    public static DatabaseEpoch open(Path folder, DataSource tables, OlderDatabase policy, Consumer<String> older)
            throws IOException, SQLException {
        Path file = folder.resolve(FILE);
        Noted noted = read(file);
        Seen known = noted.seen();
        long found = Epoch.current(tables);
        if (policy == OlderDatabase.RECOVER) {
            recoverUnlessVouchedFor(tables, noted.adopted() ? new Seen(0) : known);
        }
        Optional<Identity.Owner> owner = Identity.owner(tables);
        long run = Epoch.newRun(new SecureRandom());
        Optional<Seen> next = Epoch.advance(tables, known, run);
        if (next.isEmpty() && policy != OlderDatabase.TRUST) {
            refuseTriedOut(file, tables, noted, policy);
        }
        while (next.isEmpty()) {
            String finding = finding(tables, known.epoch());
            // Others may not have noticed: they must not go on with it.
            Epoch.advanceOrMark(tables, owner, known, run);
            judge(tables, policy, finding, known);
            next = Epoch.advance(tables, known, run);
        }
        boolean recovered = policy == OlderDatabase.RECOVER && Epoch.wasAccepted(found, next.get().epoch());
        if (policy == OlderDatabase.RECOVER && !recovered) {
            LOG.warn("hub.journal.older-database = recover has given up no channel at this start. If the restore is "
                    + "over, remove that setting. If this is the first start on an old copy of the database, stop at "
                    + "once, and see \"Restore an old database\" in ops/guide/backup.md");
        }
        Noted now = new Noted(next.get(), !recovered && (noted.adopted() || known.epoch() == 0 && found != 0), true,
                Schema.madeAt(tables));
        replace(file, tables, noted, now);
        DatabaseEpoch epoch = new DatabaseEpoch(file, tables, owner, noted, now, Epoch.lost(tables), older);
        epoch.founded = found == 0;
        epoch.timer.scheduleWithFixedDelay(epoch::advance, INTERVAL.toMillis(), INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        return epoch;
    }

    /**
     * A folder that began with a database of its own, when this one was there already, knows nothing of this one: to
     * mark it would end the node's processes for nothing. One that was recovered does know that it was given up.
     * As in a new folder, the word to recover does not hold beside processes that run.
     */
    private static void refuseTriedOut(Path file, DataSource tables, Noted noted, OlderDatabase policy)
            throws SQLException {
        if (noted.made() > Schema.madeAt(tables)
                && (policy == OlderDatabase.REFUSE ? !Epoch.wasAccepted(0, noted.seen().epoch()) : !isAlone(tables))) {
            throw new IllegalStateException("this data folder has worked with another database, which was made after"
                    + " this one. Check hub.journal. If that was only tried out, and this is the node's latest, delete "
                    + file + " and start again");
        }
    }

    /** Whether a process has worked with a database from this data folder. */
    public static boolean hasRunIn(Path folder) {
        return !Files.notExists(folder.resolve(FILE), LinkOption.NOFOLLOW_LINKS);
    }

    /** Whether the database has all that this data folder has seen of it. Changes nothing. */
    public static boolean vouchesFor(Path folder, DataSource tables) throws IOException, SQLException {
        return new Processes(tables).follows(read(folder.resolve(FILE)).seen());
    }

    /** A row is retired only when it is certain that the file does not name it. */
    private static void replace(Path file, DataSource tables, Noted before, Noted now)
            throws IOException, SQLException {
        try {
            write(file, now);
        } catch (IOException asItWas) {
            Epoch.retire(tables, now.seen());
            throw asItWas;
        }
        if (before.brief()) {
            Epoch.retire(tables, before.seen());
        }
    }

    /** @param known up to which the data folder can vouch for the database */
    private static void recoverUnlessVouchedFor(DataSource tables, Seen known) throws SQLException {
        if (Epoch.current(tables) > (known.epoch() == 0 ? 0 : known.epoch() + STOPPED_TOGETHER) && isAlone(tables)) {
            declareLost(tables, "this data folder is younger than the database, or the node has gone on without it, "
                    + "and it cannot tell whether the database is the latest one", known);
        }
        if (known.epoch() == 0 && Epoch.current(tables) == 0) {
            // Else a folder that comes back later finds it older, and gives up the channels that were opened since.
            Epoch.accept(tables, known);
        }
    }

    /**
     * A process that joins others need not judge: they know the database. It is not listed yet, or as starting. Others
     * that have been silent may have been kept from the database, as this one was until now: they are waited for. Only
     * a heartbeat from now on counts: one that was killed a moment ago, in this very folder perhaps, is listed still.
     */
    private static boolean isAlone(DataSource tables) throws SQLException {
        Processes processes = new Processes(tables);
        Map<String, Instant> heard = new HashMap<>();
        processes.all().forEach(row -> heard.put(row.id(), row.heardAt()));
        AtomicBoolean alive = new AtomicBoolean();
        processes.awaitHeartbeats(HEARD_WITHIN, () -> {
            List<Processes.Row> members = processes.all().stream().filter(Processes.Row::isMember).toList();
            alive.set(members.stream().anyMatch(member ->
                    !heard.computeIfAbsent(member.id(), _ -> member.heardAt()).equals(member.heardAt())));
            return !members.isEmpty() && !alive.get();
        });
        return !alive.get();
    }

    private static String finding(DataSource tables, long known) throws SQLException {
        long stored = Epoch.current(tables);
        return stored < 0 || stored >= known ? "the database lacks what a process of this node had written to it"
                : "the database is at epoch " + stored + ", but this node has seen it at " + known;
    }

    private static void judge(DataSource tables, OlderDatabase policy, String finding, Seen known) throws SQLException {
        switch (policy) {
            case REFUSE -> throw new IllegalStateException(finding + ": it was restored from an older backup, or is"
                    + " another one. To publish an old channel state would lose the channel's money. Bring the latest"
                    + " database, or set hub.journal.older-database to recover (the peers are asked to close all"
                    + " channels) or to trust (nothing was signed since the backup). This is about "
                    + new Processes(tables).url() + ": of several servers the one promoted last is taken, so to go"
                    + " back to another, shut this one off first" + OlderDatabaseOnce.ADVICE);
            case RECOVER -> declareLost(tables, finding, known);
            case TRUST -> {
                LOG.warn("{}: trusted as configured", finding);
                Epoch.accept(tables, known);
            }
        }
    }

    private static void declareLost(DataSource tables, String finding, Seen known) throws SQLException {
        LOG.error("{}: all channels in it are only closed by their peers from now on", finding);
        Epoch.declareLost(tables, Entities.CHANNEL.name() + "|", known);
    }

    private static Noted read(Path file) throws IOException {
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            return new Noted(new Seen(0), false, false, 0);
        }
        List<String> words = List.of(Files.readString(file, StandardCharsets.US_ASCII).strip().split(" "));
        try {
            long epoch = Long.parseLong(words.getFirst());
            // Builds before named no run, or no time.
            long at = number(words, AT);
            return new Noted(words.size() == 1 ? new Seen(epoch) : new Seen(epoch, Long.parseLong(words.get(1)), at),
                    words.contains(ADOPTED), words.contains(BRIEF), number(words, MADE));
        } catch (NumberFormatException damaged) {
            throw new IOException(file + " is damaged: expected a number. Without it an older database would not be"
                    + " recognised; delete it only if the database is the latest one");
        }
    }

    private static long number(List<String> words, String name) {
        return words.stream().filter(word -> word.startsWith(name))
                .mapToLong(word -> Long.parseLong(word.substring(name.length()))).findFirst().orElse(0);
    }

    private static void write(Path file, Noted noted) throws IOException {
        String text = noted.seen().epoch() + " " + noted.seen().run() + " " + AT + noted.seen().at()
                + " " + MADE + noted.made() + (noted.adopted() ? " " + ADOPTED : "")
                + (noted.brief() ? " " + BRIEF : "");
        DataFiles.write(file, text.getBytes(StandardCharsets.US_ASCII), false);
    }

    /** Both, the database's first; but neither in an older database, which the next start would take for the latest. */
    synchronized void advance() {
        if (withdrawn) {
            return;
        }
        try {
            Optional<Seen> next = Epoch.advanceOrMark(tables, owner, last.seen(), last.seen().run());
            if (next.isEmpty()) {
                hasSeenOlder = true;
                timer.shutdown();
                older.accept(OLDER);
                return;
            }
            if (Epoch.wasAccepted(last.seen().epoch(), next.get().epoch())) {
                timer.shutdown();
                older.accept("another process was told to go on with an older database: which of its channels are lost "
                        + "is read at the start: start it again");
                return;
            }
            last = new Noted(next.get(), last.adopted(), ++advances < LASTING, last.made());
            advancedNanos = System.nanoTime();
            disk.write(() -> write(file, last));
        } catch (SQLException away) {
            // Membership asks more often, and tells of it.
            LOG.debug("The database's epoch did not advance", away);
        } catch (IOException | RuntimeException | Error failed) {
            LOG.warn("The database's epoch is not noted in {}, so that an older one may not be recognised: {}", file,
                    failed.toString());
        }
    }

    /** The process is told also where no mark can be made: a dump brings its keys last. */
    synchronized void foundOlder() {
        hasSeenOlder = true;
        advance();
        if (!withdrawn && !timer.isShutdown()) {
            older.accept(OLDER);
        }
    }

    /**
     * For a process that has hosted nothing, and will not: the file is as before this start. If this database is a
     * copy, the folder would else take the node's own for an older one, and end all its processes.
     *
     * @return whether the file was written
     */
    synchronized boolean withdraw() {
        withdrawn = true;
        try {
            disk.write(() -> write(file, beforeStart));
            return true;
        } catch (IOException failed) {
            LOG.warn("Delete {} before this folder is given another database: {}", file, failed.toString());
            return false;
        }
    }

    /** For a start that ends before it has asked to join. The file may be the only evidence of an older database. */
    synchronized void withdrawUnlessEvidence() throws SQLException {
        if (!withdrawn && !founded && !hasSeenOlder && withdraw()) {
            // Retired rows of a crash loop would displace the one that the file names again.
            Epoch.delete(tables, last.seen());
        }
    }

    /** For how long it has not advanced: by the connections that the wallet and the other tables need too. */
    public Duration silent() {
        return Duration.ofNanos(System.nanoTime() - advancedNanos);
    }

    Seen seen() {
        return last.seen();
    }

    /** For the journal, which cannot wait until the epoch advances next. */
    public LatestDatabase latest(String processId) {
        return new LatestDatabase(connection -> Epoch.follows(connection, last.seen()),
                connection -> Processes.isListed(connection, processId));
    }

    /** Whether what the database knows of this channel may be older than what was signed. */
    public boolean isLost(ChannelRef channel) {
        return lost.contains(ChannelEntity.persistenceId(channel));
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
