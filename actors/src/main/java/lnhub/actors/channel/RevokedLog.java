package lnhub.actors.channel;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import lnhub.persistence.tables.RevokedHtlcs;
import lnhub.protocol.channel.Command;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the HTLCs of revoked commitments for the channels, and deletes in the background what belongs to channels that
 * are closed and buried: slice by slice, and between two slices everybody who waits is served. A channel asks again
 * for what it was not told; a deletion that fails is tried again later, also over a restart. Runs on a dispatcher that
 * may block.
 */
public final class RevokedLog extends AbstractBehavior<RevokedLog.Message> {
    /** Rows of one transaction: a few milliseconds, so that nobody waits longer than that for a deletion. */
    public static final int SLICE = 500;

    private static final Logger LOG = LoggerFactory.getLogger(RevokedLog.class);

    /** What the log receives. */
    public sealed interface Message {
    }

    /**
     * To be repeated until {@link Command.RevokedStored}.
     *
     * @param firstIndex the number of the first of the records in its channel, which never changes
     * @param records 1 to {@value RevokedHtlcs#MAX_RECORDS}
     */
    public record Store(ChannelRef channel, long firstIndex, List<RevokedHtlc> records) implements Message {
        public Store {
            records = List.copyOf(records);
        }
    }

    /** After a breach: what that commitment of the peer contained, as far as stored, in the channel's order. */
    public record Load(ChannelRef channel, long commitmentNumber) implements Message {
    }

    /**
     * The channel is closed and buried and stores nothing any more. To be repeated until
     * {@link Command.RevokedForgotten}: then the deletion will happen, whatever stops or fails.
     */
    public record Forget(ChannelRef channel) implements Message {
    }

    /** A splice is buried. To be repeated until {@link Command.RevokedPruned}. */
    public record Prune(ChannelRef channel, long belowNumber) implements Message {
    }

    private record PruneSlice(Prune asked, long fromIndex) implements Message {
    }

    private record Sweep() implements Message {
    }

    private final RevokedHtlcs revoked;
    private final BiConsumer<ChannelRef, Command> channels;
    private final Duration retry;
    private final TimerScheduler<Message> timers;
    /** Whether a sweep is in the mailbox or waits for its timer: there is never more than one. */
    private boolean sweeping;
    /** What is being deleted slice by slice: a channel asks again meanwhile. */
    private final Set<Prune> pruning = new HashSet<>();

    /**
     * @param channels gets the answers, each after its commit, on the log's thread
     * @param retry how long after a failure a deletion is tried again
     */
    public static Behavior<Message> create(RevokedHtlcs revoked, BiConsumer<ChannelRef, Command> channels,
            Duration retry) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers ->
                new RevokedLog(revoked, channels, retry, context, timers)));
    }

    private RevokedLog(RevokedHtlcs revoked, BiConsumer<ChannelRef, Command> channels, Duration retry,
            ActorContext<Message> context, TimerScheduler<Message> timers) {
        super(context);
        this.revoked = revoked;
        this.channels = channels;
        this.retry = retry;
        this.timers = timers;
        startSweeping();
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder().onMessage(Message.class, this::onMessage).build();
    }

    /** What goes wrong for one channel, a broken record say, must not stop the log for all others. */
    private Behavior<Message> onMessage(Message message) {
        try {
            switch (message) {
                case Store store -> store(store);
                case Load load -> channels.accept(load.channel(), new Command.RevokedHtlcsFound(load.commitmentNumber(),
                        revoked.load(load.channel().value(), load.commitmentNumber())));
                case Forget forget -> forget(forget.channel());
                case Prune prune when pruning.add(prune) -> prune(new PruneSlice(prune, 0));
                case Prune _ -> { }
                case PruneSlice slice -> prune(slice);
                case Sweep sweep -> sweep(sweep);
            }
        } catch (SQLException | RuntimeException failed) {
            failed(message, failed);
        }
        return this;
    }

    private void store(Store store) throws SQLException {
        revoked.store(store.channel().value(), store.firstIndex(), store.records());
        channels.accept(store.channel(), new Command.RevokedStored(store.firstIndex() + store.records().size()));
    }

    private void forget(ChannelRef channel) throws SQLException {
        revoked.forget(channel.value());
        channels.accept(channel, new Command.RevokedForgotten());
        startSweeping();
    }

    private void prune(PruneSlice slice) throws SQLException {
        Prune asked = slice.asked();
        revoked.prune(asked.channel().value(), asked.belowNumber(), slice.fromIndex(), SLICE).ifPresentOrElse(
                next -> getContext().getSelf().tell(new PruneSlice(asked, next)), () -> {
                    pruning.remove(asked);
                    channels.accept(asked.channel(), new Command.RevokedPruned(asked.belowNumber()));
                });
    }

    /** At the start, too: the process before may have stopped in the middle. */
    private void startSweeping() {
        if (!sweeping) {
            sweeping = true;
            getContext().getSelf().tell(new Sweep());
        }
    }

    /** The next slice stands behind the messages that wait already. */
    private void sweep(Sweep sweep) throws SQLException {
        sweeping = revoked.deleteSome(SLICE);
        if (sweeping) {
            getContext().getSelf().tell(sweep);
        }
    }

    private void failed(Message message, Exception failure) {
        switch (message) {
            case Store store -> LOG.warn("{} revoked HTLCs of channel {} from index {} could not be stored; "
                    + "the channel will ask again", store.records().size(), store.channel(), store.firstIndex(),
                    failure);
            case Load load -> LOG.warn("the HTLCs of revoked commitment {} of channel {} could not be read; "
                    + "the channel will ask again", load.commitmentNumber(), load.channel(), failure);
            case Forget forget -> LOG.warn("that channel {} is to be forgotten could not be stored; "
                    + "the channel will ask again", forget.channel(), failure);
            case PruneSlice slice -> failed(slice.asked(), failure);
            case Prune prune -> {
                pruning.remove(prune);
                LOG.warn("revoked HTLCs from before a splice of channel {} could not be deleted; "
                        + "the channel will ask again", prune.channel(), failure);
            }
            case Sweep sweep -> {
                LOG.warn("revoked HTLCs of closed channels could not be deleted; that is tried again later", failure);
                timers.startSingleTimer(sweep, retry);
            }
        }
    }
}
