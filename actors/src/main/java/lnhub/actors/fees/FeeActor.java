package lnhub.actors.fees;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import lnhub.actors.BriefFailure;
import lnhub.actors.cluster.OldestMember;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.ledger.NodeInvoices;
import lnhub.actors.ledger.NodePayments;

/**
 * Drives the fee engine. The actor in the oldest process runs the rounds for the whole node; the others only follow
 * the policies. If two take themselves for the oldest, the database lets one round through.
 */
public final class FeeActor {
    private static final int TICKS_AFTER_A_FAILURE = 6;

    /** Never sent to another process. */
    public sealed interface Message {
    }

    private record Tick() implements Message {
    }

    /** @param failure null if there was none */
    private record Stepped(Throwable failure) implements Message {
    }

    private final ActorContext<Message> context;
    private final TimerScheduler<Message> timers;
    private final Rounds rounds;
    private final BooleanSupplier awake;
    private final Duration tick;

    private FeeActor(ActorContext<Message> context, TimerScheduler<Message> timers, Rounds rounds,
            BooleanSupplier awake, Duration tick) {
        this.context = context;
        this.timers = timers;
        this.rounds = rounds;
        this.awake = awake;
        this.tick = tick;
    }

    /** @param awake whether all channels of the node are known: a round would miss the traffic of the others */
    public static Behavior<Message> create(FeeServices services, NodeInvoices invoices, NodePayments payments,
            SecretSource secrets, BooleanSupplier awake, Duration tick) {
        Rounds rounds = new Rounds(services, new Rebalancer(services, invoices, payments, secrets));
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(new Tick(), tick);
            return Behaviors.receiveMessage(new FeeActor(context, timers, rounds, awake, tick)::onMessage);
        }));
    }

    private Behavior<Message> onMessage(Message message) {
        switch (message) {
            case Tick _ -> context.pipeToSelf(
                    CompletableFuture.completedFuture(OldestMember.isSelf(context.getSystem()))
                            .thenCompose(oldest -> rounds.step(oldest && awake.getAsBoolean())),
                    (_, failure) -> new Stepped(failure));
            case Stepped(Throwable failure) when failure == null -> timers.startSingleTimer(new Tick(), tick);
            case Stepped(Throwable failure) -> {
                context.getLog().warn("the fee engine has failed and will try again: {}", new BriefFailure(failure));
                timers.startSingleTimer(new Tick(), tick.multipliedBy(TICKS_AFTER_A_FAILURE));
            }
        }
        return Behaviors.same();
    }
}
