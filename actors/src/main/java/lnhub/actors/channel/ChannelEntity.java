package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import akka.persistence.typed.javadsl.SignalHandler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import lnhub.actors.entity.Backlog;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.wakeup.WakingOrder;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.driver.ChannelDriver;
import lnhub.protocol.channel.driver.ChannelDriver.Action;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.units.ChannelRef;

/**
 * The actor of one channel. It recovers the channel's state from the journal, and then does what its
 * {@link ChannelDriver} says for each message: persist events, ask the signer, run effects.
 *
 * <p>The journal's primary key makes it the only writer of its events. When an append or the signer fails, it says
 * nothing more to anybody, and is recovered from the journal.
 */
public final class ChannelEntity extends EventSourcedBehavior<ChannelCommand, Event.Recorded, ChannelState> {
    /** A restart drops what has piled up meanwhile, and asks the same again. */
    private static final long SIGNER_TIMEOUT_SECONDS = 30;
    private static final ChannelCommand CONTINUE = new ChannelCommand.Next();

    private final ChannelRef ref;
    private final ChannelServices services;
    private final ActorContext<ChannelCommand> context;
    private final Backlog<ChannelCommand, Event.Recorded, ChannelState> backlog;
    private final ChannelConnections connections;
    private final ChannelEffects effects;
    private final ChannelLifecycle lifecycle;
    private final ChannelSigner signer;
    private final Revocations revocations;
    private final ReplayWeight weight = new ReplayWeight();
    /** From the end of the recovery on. */
    private ChannelDriver driver;
    private Optional<CompletableFuture<List<SignerAnswer>>> answers = Optional.empty();

    public static String persistenceId(ChannelRef ref) {
        return PersistenceId.of(Entities.CHANNEL.name(), ref.toHex()).id();
    }

    /** @param passivate asks the shard to end and forget this entity; it then gets {@link ChannelCommand.Vanish} */
    public static Behavior<ChannelCommand> create(ChannelRef ref, ChannelServices services, Entities entities,
            Consumer<ActorRef<ChannelCommand>> passivate) {
        // A failure of the journal stops it instead. Restarted in place, it would get the late events of a replay.
        Behavior<ChannelCommand> awake = Behaviors.<ChannelCommand>supervise(Behaviors.setup(context ->
                Behaviors.withTimers(timers -> Backlog.<ChannelCommand, Event.Recorded, ChannelState>of(
                        ChannelCommand.class, context, new ChannelCommand.Next(), backlog ->
                        new ChannelEntity(ref, services, entities, context, timers, passivate, backlog)))))
                .onFailure(SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.2));
        WakingOrder order = services.node().localEntities().waking();
        return Departure.after(UnreadChannel.create(ref, order, awake), ref, services);
    }

    private ChannelEntity(ChannelRef ref, ChannelServices services, Entities entities,
            ActorContext<ChannelCommand> context, TimerScheduler<ChannelCommand> timers,
            Consumer<ActorRef<ChannelCommand>> passivate,
            Backlog<ChannelCommand, Event.Recorded, ChannelState> backlog) {
        super(PersistenceId.ofUniqueId(persistenceId(ref)));
        this.ref = ref;
        this.services = services;
        this.context = context;
        this.backlog = backlog;
        backlog.onlyOneFor(ChannelCommand::repeated);
        this.signer = services.identity().signers().apply(ref);
        this.connections = new ChannelConnections(ref, context);
        this.effects = new ChannelEffects(ref, services, entities, context, timers, connections);
        this.lifecycle =
                new ChannelLifecycle(ref, services, entities, context, timers, connections, effects, passivate);
        this.revocations = new Revocations(services.tables().towers());
    }

    // --- recovery ---

    @Override
    public ChannelState emptyState() {
        return ChannelState.NEW;
    }

    @Override
    public EventHandler<ChannelState, Event.Recorded> eventHandler() {
        return (state, record) -> {
            revocations.applying(state, record);
            return weight.apply(state, record);
        };
    }

    @Override
    public boolean shouldSnapshot(ChannelState state, Event.Recorded record, long number) {
        return weight.takeIfDue();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return ReplayWeight.RETENTION;
    }

    @Override
    public SignalHandler<ChannelState> signalHandler() {
        return backlog.signals(newSignalHandlerBuilder(), this::onRecovered)
                .onSignal(Terminated.class, (_, caller) -> effects.onCallerGone(caller.getRef()))
                .onSignal(PreRestart.class, (_, _) -> lifecycle.onRestart())
                .onSignal(PostStop.class, (_, _) -> lifecycle.onStop()).build();
    }

    private void onRecovered(ChannelState state) {
        revocations.recovered();
        driver = new ChannelDriver(state, lifecycle::decide, lifecycle::context, services.identity().nodeSigner(),
                signer.validates());
        lifecycle.onRecovered(state, driver, lastSequenceNumber(context));
    }

    // --- messages ---

    @Override
    public CommandHandler<ChannelCommand, Event.Recorded, ChannelState> commandHandler() {
        return backlog.handler(Effect().none(), this::onMessage);
    }

    private Effect<Event.Recorded, ChannelState> onMessage(ChannelState state, ChannelCommand message) {
        if (message != CONTINUE && state instanceof Live live && live.maySignLater()
                && services.tables().lost().test(ref)) {
            // Before anything else: nothing may be signed or published on what may be an old state.
            backlog.first(List.of(message));
            driver.submit(new Command.DeclareLost("the database was restored from an older backup"));
            return advance(state);
        }
        switch (message) {
            case ChannelCommand.Tell(Command.OfferHtlc offer) when signer.validates() -> {
                driver.submit(offer);
                backlog.takeWhile(next -> next instanceof ChannelCommand.Tell(Command.OfferHtlc _))
                        .forEach(next -> driver.submit(((ChannelCommand.Tell) next).command()));
            }
            case ChannelCommand.Tell(Command command) -> driver.submit(command);
            case ChannelCommand.OfConnection event -> connections.receive(event, state).ifPresent(driver::submit);
            case ChannelCommand.Ask ask -> effects.admit(ask).ifPresent(driver::submit);
            case ChannelCommand.Query query -> query.replyTo().tell(snapshot(state));
            case ChannelCommand.Order order -> {
                order.replyTo().tell(snapshot(state));
                return onMessage(state, order.order());
            }
            case ChannelCommand.Vanish _ -> {
                return Effect().stop();
            }
            default -> lifecycle.receive(message, state);
        }
        return advance(state);
    }

    private ChannelCommand.Snapshot snapshot(ChannelState state) {
        return new ChannelCommand.Snapshot(state.shown(), driver.link().isUp());
    }

    /** Until the driver is idle, or waits for the journal or the signer. Other messages wait in the backlog then. */
    private Effect<Event.Recorded, ChannelState> advance(ChannelState state) {
        while (true) {
            switch (driver.next(state, !backlog.isEmpty())) {
                case Action.Store store -> {
                    return Effect().persist(store.record()).thenRun(() -> {
                        lifecycle.onStored(store.steps(), lastSequenceNumber(context));
                        backlog.again(CONTINUE);
                    });
                }
                case Action.AskSigner(List<SignerRequest> requests) -> {
                    CompletableFuture<List<SignerAnswer>> asked = answers.orElseGet(
                            () -> signer.ask(requests).orTimeout(SIGNER_TIMEOUT_SECONDS, TimeUnit.SECONDS));
                    answers = Optional.of(asked).filter(_ -> !asked.isDone());
                    if (answers.isPresent()) {
                        backlog.pauseUntil(asked, CONTINUE);
                        return Effect().none();
                    }
                    driver.answered(state, asked.join());
                }
                case Action.Run run -> {
                    effects.run(run.effects());
                    lifecycle.afterEffects(state);
                }
                case Action.Idle _ -> {
                    effects.endOfMessage();
                    return Effect().none();
                }
            }
        }
    }
}
