package lnhub.actors.entity;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.DeleteEventsFailed;
import akka.persistence.typed.DeleteSnapshotsFailed;
import akka.persistence.typed.EventSourcedSignal;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandlerBuilder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commands that wait while an entity recovers or writes, in order. Akka would stash them, and hand them on by
 * recursion, a dozen stack frames for each that writes nothing: a peer that sends some hundred messages during one
 * slow write would overflow the stack, which ends the process. Here they are worked off in a loop. Only repetitions
 * are dropped: whoever sends limits what can wait (the connection's credit, a channel's slots), as with any mailbox.
 *
 * @param <C> commands
 * @param <E> events
 * @param <S> the entity's state
 */
public final class Backlog<C, E, S> extends BehaviorInterceptor<C, C> {
    private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);
    /** Answers to a former incarnation are among the first. Further {@link #next}s could pile up in Akka's stash. */
    private static final int FIRST_SIGNALS = 8;

    private final ActorContext<C> context;
    private final C next;
    private final Deque<C> waiting = new ArrayDeque<>();
    private final Set<Object> waitingFor = new HashSet<>();
    private Function<C, Optional<?>> subject = command -> Optional.empty();
    /** Whether {@link #next} is on its way: what comes meanwhile waits behind what came before. */
    private boolean closed;
    private int signals;
    private Optional<CompletableFuture<?>> pausedUntil = Optional.empty();

    private Backlog(Class<C> commands, ActorContext<C> context, C next) {
        super(commands);
        this.context = context;
        this.next = next;
        close();
    }

    /**
     * @param next what the entity tells itself to go on with what waits; nobody else sends it
     * @param entity made with this backlog, whose {@link #handler} it uses
     */
    public static <C, E, S> Behavior<C> of(Class<C> commands, ActorContext<C> context, C next,
            Function<Backlog<C, E, S>, EventSourcedBehavior<C, E, S>> entity) {
        Backlog<C, E, S> backlog = new Backlog<>(commands, context, next);
        return Behaviors.intercept(() -> backlog, entity.apply(backlog));
    }

    /**
     * What is repeated until it is answered would pile up where it is repeated faster than it is worked off.
     *
     * @param of such a command: while one waits, others with the same subject are dropped
     */
    public void onlyOneFor(Function<C, Optional<?>> of) {
        subject = of;
    }

    /** @param none the effect of commands that write nothing and have nothing left to do */
    public CommandHandler<C, E, S> handler(Effect<E, S> none, CommandHandler<C, E, S> commands) {
        return (state, command) -> {
            Effect<E, S> effect = command == next ? workOff(state, none, commands) : commands.apply(state, command);
            if (effect != none) {
                close();
            }
            return effect;
        };
    }

    private Effect<E, S> workOff(S state, Effect<E, S> none, CommandHandler<C, E, S> commands) {
        closed = false;
        while (!waiting.isEmpty()) {
            pausedUntil = pausedUntil.filter(awaited -> !awaited.isDone());
            if (pausedUntil.isPresent()) {
                closed = true;
                return none;
            }
            subject.apply(waiting.element()).ifPresent(waitingFor::remove);
            Effect<E, S> effect = commands.apply(state, waiting.remove());
            if (effect != none) {
                return effect;
            }
        }
        return none;
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Removes the commands that are next in turn, as long as they are of this kind: the entity handles them now. */
    public List<C> takeWhile(Predicate<C> kind) {
        List<C> taken = new ArrayList<>();
        while (!waiting.isEmpty() && kind.test(waiting.element())) {
            subject.apply(waiting.element()).ifPresent(waitingFor::remove);
            taken.add(waiting.remove());
        }
        return taken;
    }

    /** For the command that is being handled, by a handler that writes: it is handled again after that write. */
    public void again(C command) {
        waiting.addFirst(command);
    }

    /** Commands wait as they do for a write. Once this has completed, in whatever way, {@code first} is handled. */
    public void pauseUntil(CompletableFuture<?> awaited, C first) {
        ActorRef<C> self = context.getSelf();
        waiting.addFirst(first);
        pausedUntil = Optional.of(awaited);
        closed = true;
        awaited.whenComplete((_, _) -> self.tell(next));
    }

    /** What the entity itself has kept until now comes before everything that waits, in order. */
    public void first(List<C> kept) {
        kept.reversed().forEach(waiting::addFirst);
        close();
    }

    /**
     * For an entity that is restarted. What the journal has answered to its former incarnation may lie in Akka's stash
     * before {@link #next}. That becomes a signal, and Akka hands on nothing behind it until another command comes.
     *
     * @param recovered what the entity does when it has been read
     */
    public SignalHandlerBuilder<S> signals(SignalHandlerBuilder<S> handlers, Consumer<S> recovered) {
        return handlers.onSignal(EventSourcedSignal.class, (state, signal) -> {
            if (signals < FIRST_SIGNALS) {
                signals++;
                close();
            }
            switch (signal) {
                case RecoveryCompleted read -> recovered.accept(state);
                case DeleteEventsFailed failed -> notDeleted("events", failed.getFailure());
                case DeleteSnapshotsFailed failed -> notDeleted("snapshots", failed.getFailure());
                default -> { }
            }
        });
    }

    /** Akka says so only where nobody handles the signal. */
    private void notDeleted(String what, Throwable why) {
        LOG.warn("old {} of {} stay until its next snapshot: {}", what, context.getSelf().path().name(),
                why.getMessage(), why);
    }

    /** Akka keeps {@link #next}, and only it, until the write is done or the recovery is over. */
    private void close() {
        closed = true;
        context.getSelf().tell(next);
    }

    @Override
    public Behavior<C> aroundReceive(TypedActorContext<C> actor, C message, ReceiveTarget<C> target) {
        if (closed && message != next) {
            if (subject.apply(message).map(waitingFor::add).orElse(true)) {
                waiting.add(message);
            }
            return Behaviors.same();
        }
        return target.apply(actor, message);
    }
}
