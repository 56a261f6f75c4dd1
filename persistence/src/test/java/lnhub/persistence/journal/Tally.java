package lnhub.persistence.journal;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.setup.Setup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.SpawnProtocol;
import akka.persistence.typed.DeleteSnapshotsCompleted;
import akka.persistence.typed.DeletionTarget;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.SnapshotAdapter;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import akka.persistence.typed.javadsl.SignalHandler;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.persistence.kryo.Registrations;
import lnhub.protocol.units.Bytes;

/** The smallest event-sourced actor that shows whether anything is lost: it counts, and sums what it counted. */
final class Tally extends EventSourcedBehavior<Tally.Add, Tally.Added, Tally.Total> {
    /** Persist that many events, then answer with the new total. */
    record Add(int events, ActorRef<Total> replyTo) {
    }

    record Added(long number, Bytes padding) {
    }

    record Total(long count, long sum) {
    }

    static final int SNAPSHOT_EVERY = 500;
    static final int KEPT_SNAPSHOTS = 2;
    private static final Bytes PADDING = Bytes.wrap(new byte[560]);

    private final LongConsumer deletedBefore;
    private final Runnable snapshotRead;
    private final Runnable snapshotDue;
    private final int step;

    private Tally(String id, LongConsumer deletedBefore, Runnable snapshotRead) {
        this(id, deletedBefore, snapshotRead, () -> { }, 1);
    }

    private Tally(String id, LongConsumer deletedBefore, Runnable snapshotRead, Runnable snapshotDue, int step) {
        super(PersistenceId.ofUniqueId(id));
        this.deletedBefore = deletedBefore;
        this.snapshotRead = snapshotRead;
        this.snapshotDue = snapshotDue;
        this.step = step;
    }

    static Behavior<Add> create(String id, LongConsumer deletedBefore) {
        return new Tally(id, deletedBefore, () -> { });
    }

    /** @param snapshotRead run when it has read its snapshot, and none of the events after it */
    static Behavior<Add> create(String id, Runnable snapshotRead) {
        return new Tally(id, upTo -> { }, snapshotRead);
    }

    /** One whose events are not those of others. @param snapshotDue run between an event's commit and its snapshot */
    static Behavior<Add> doubling(String id, Runnable snapshotDue) {
        return new Tally(id, upTo -> { }, () -> { }, snapshotDue, 2);
    }

    /** One that ends between an event's commit and its snapshot. */
    static Behavior<Add> dying(String id) {
        return new Tally(id, upTo -> { }, () -> { }, () -> {
            throw new IllegalStateException("killed before its snapshot");
        }, 1);
    }

    static ActorSystem<SpawnProtocol.Command> system(Config database, Setup... more) {
        KryoRegistry registry = KryoRegistry.builder().with(Registrations::protocol)
                .register(9_000, Added.class, 1).register(9_001, Total.class, 1).build();
        // A busy machine takes longer than Akka's 5 seconds to load the first classes.
        Config config = database.withFallback(ConfigFactory.parseString("akka.logger-startup-timeout = 1 minute"))
                .withFallback(ConfigFactory.load());
        ActorSystemSetup setup = ActorSystemSetup.create(BootstrapSetup.create(config),
                AkkaKryoSerializer.setup(registry));
        for (Setup next : more) {
            setup = setup.withSetup(next);
        }
        return ActorSystem.create(SpawnProtocol.create(), "tally", setup);
    }

    static void stop(ActorSystem<?> system) {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    @Override
    public Total emptyState() {
        return new Total(0, 0);
    }

    @Override
    public CommandHandler<Add, Added, Total> commandHandler() {
        return newCommandHandlerBuilder().forAnyState().onCommand(Add.class, (total, add) -> add.events() == 0
                ? Effect().none().thenReply(add.replyTo(), state -> state)
                : Effect().persist(LongStream.rangeClosed(1, add.events())
                        .mapToObj(n -> new Added(step * (total.count() + n), PADDING)).toList())
                        .thenReply(add.replyTo(), state -> state)).build();
    }

    @Override
    public EventHandler<Total, Added> eventHandler() {
        return newEventHandlerBuilder().forAnyState().onAnyEvent(
                (total, added) -> new Total(total.count() + 1, total.sum() + added.number()));
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, KEPT_SNAPSHOTS).withDeleteEventsOnSnapshot();
    }

    @Override
    public SnapshotAdapter<Total> snapshotAdapter() {
        return new SnapshotAdapter<>() {
            @Override
            public Object toJournal(Total total) {
                snapshotDue.run();
                return total;
            }

            @Override
            public Total fromJournal(Object stored) {
                snapshotRead.run();
                return (Total) stored;
            }
        };
    }

    @Override
    public SignalHandler<Total> signalHandler() {
        // Snapshots are deleted after the events before them: with this signal the whole round is over.
        return newSignalHandlerBuilder().onSignal(DeleteSnapshotsCompleted.class, (total, deleted) -> {
            if (deleted.getTarget() instanceof DeletionTarget.Criteria criteria) {
                deletedBefore.accept(criteria.selection().maxSequenceNr() + 1);
            }
        }).build();
    }

    static long sum(long count) {
        return count * (count + 1) / 2;
    }
}
