package lnhub.actors.wakeup;

import akka.actor.typed.ActorSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import lnhub.actors.Questions.Question;
import lnhub.actors.Reconciler;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.Entities;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wakes channels that have not ended, and that no process has. A shard that was let go for a move may count as being
 * where it was: when it is given back before it has quite ended there, or the move is given up. Sharding starts it
 * again only for a message, and a peer that cheats sends none.
 */
public final class MissingChannels {
    private static final Logger LOG = LoggerFactory.getLogger(MissingChannels.class);
    /** One that cannot be read must not keep the others from being listed and counted for ever. */
    private static final Duration AWAITED_AT_MOST = Duration.ofMinutes(10);
    private static final String PREFIX = Entities.CHANNEL.name() + "|";
    /** Records from before this start that are searched too: the process that would have done it may have died. */
    private static final long LOOK_BACK = 100_000;
    /** Strangers may ask without end: all who do within this time share one search. */
    private static final Duration GATHERED = Duration.ofSeconds(10);

    /**
     * What a search has found: channels without a row, and those with one that no process has.
     *
     * @param peers of both, by {@link ChannelRef#peerMark}
     */
    private record Away(long search, List<ChannelRef> unlisted, List<ChannelRef> missing, BitSet peers) {
    }

    private final ActorSystem<?> system;
    private final Tables tables;
    private final NodeChannels channels;
    /** Not heard of since this process has started: they may wait for their turn in another one. */
    private final Queue<ChannelRef> awaited = new ConcurrentLinkedQueue<>();
    /** Positions in the journal: up to which all channels have their rows, and where it was at the last look. */
    private volatile long listedUpTo;
    private long lastPosition;
    private final AtomicLong searches = new AtomicLong();
    private final AtomicBoolean searching = new AtomicBoolean();
    private final AtomicBoolean unanswered = new AtomicBoolean();
    private volatile Away away = new Away(0, List.of(), List.of(), new BitSet());

    /** Blocks. */
    public MissingChannels(ActorSystem<?> system, Tables tables, NodeChannels channels) throws SQLException {
        this.system = system;
        this.tables = tables;
        this.channels = channels;
        lastPosition = tables.directory().journalPosition();
        listedUpTo = lastPosition - LOOK_BACK;
        awaited.addAll(missing());
        awaitForAWhile();
    }

    /** Anew where the database was away meanwhile: none could come then. */
    private void awaitForAWhile() {
        system.scheduler().scheduleOnce(AWAITED_AT_MOST, () -> {
            if (unanswered.getAndSet(false)) {
                awaitForAWhile();
            } else {
                awaited.clear();
            }
        }, system.executionContext());
    }

    /** Whether each that was there at the start has had a host since, or had ended by the last look. */
    public boolean haveAllCome() {
        for (Iterator<ChannelRef> next = awaited.iterator(); next.hasNext(); next.remove()) {
            if (!channels.isHosted(next.next())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a search that began after this call has found a host for each recorded channel of this peer. To hear no
     * brings about the next one.
     *
     * @param mark see {@link ChannelRef#peerMark}
     */
    public BooleanSupplier lacksNoneOf(int mark) {
        long before = searches.get();
        return () -> {
            Away last = away;
            boolean none = last.search() > before && !last.peers().get(mark);
            if (!none && searching.compareAndSet(false, true)) {
                system.scheduler().scheduleOnce(GATHERED, () -> ask(this::search)
                        .whenComplete((_, _) -> searching.set(false)), system.executionContext());
            }
            return none;
        };
    }

    /**
     * Looks again and again, as long as the system lives.
     *
     * @param wake  does no harm to a channel that is awake, or waits for its turn
     * @param pause between two looks
     */
    public void wake(Consumer<ChannelRef> wake, Duration pause) {
        Reconciler.every(system, pause, "look for missing channels", () -> ask(() -> look(wake)));
    }

    private CompletionStage<Void> ask(Question<?> question) {
        channels.remote().databaseAsked();
        return tables.ask(question).thenRun(channels.remote()::databaseAnswered)
                .whenComplete((_, failure) -> unanswered.compareAndSet(false, failure != null));
    }

    /** The journal first: what gets its row meanwhile is then in one of the two. */
    private Away search() throws SQLException {
        Away found = new Away(searches.incrementAndGet(), unlisted(), missing(), new BitSet());
        found.unlisted().forEach(ref -> found.peers().set(ref.peerMark()));
        found.missing().forEach(ref -> found.peers().set(ref.peerMark()));
        away = found;
        return found;
    }

    /** One whose records a failover has lost never shows itself: whoever needs all channels would wait for ever. */
    private Void look(Consumer<ChannelRef> wake) throws SQLException {
        long position = tables.directory().journalPosition();
        Away found = search();
        List<ChannelRef> missing = found.missing();
        awaited.retainAll(Set.copyOf(missing));
        missing.forEach(wake);
        int lost = missing.isEmpty() ? 0 : tables.directory().removeUnrecorded(PREFIX);
        if (lost > 0) {
            LOG.warn("the database has lost all records of {} new channels: restore channel.backup", lost);
        }
        wakeUnlisted(found.unlisted(), position, wake);
        return null;
    }

    /**
     * A first record has no fence. A process that wakes up late may write it when sharding has forgotten the channel,
     * and end before the row. Each stretch is searched twice, since records are committed out of order.
     */
    private void wakeUnlisted(List<ChannelRef> unlisted, long position, Consumer<ChannelRef> wake) {
        unlisted.forEach(wake);
        listedUpTo = unlisted.isEmpty() ? lastPosition : listedUpTo;
        lastPosition = position;
    }

    /** The entity ids of new channels that are in the journal and have no row. */
    public static List<String> latelyUnlisted(ChannelDirectory directory) throws SQLException {
        return directory.unlisted(PREFIX, directory.journalPosition() - LOOK_BACK);
    }

    private List<ChannelRef> unlisted() throws SQLException {
        return tables.directory().unlisted(PREFIX, listedUpTo).stream()
                .map(id -> new ChannelRef(Bytes32.fromHex(id))).toList();
    }

    private List<ChannelRef> missing() throws SQLException {
        return DirectoryLog.open(tables.directory()).stream()
                .map(row -> new ChannelRef(Bytes32.fromHex(row.entityId())))
                .filter(ref -> !channels.isHosted(ref)).toList();
    }
}
