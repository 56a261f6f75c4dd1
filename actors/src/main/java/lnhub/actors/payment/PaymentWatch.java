package lnhub.actors.payment;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.ReceiveBuilder;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.protocol.units.Bytes32;

/**
 * Follows one payment for one listener, wherever its entity lives and whenever that moves. It asks again now and then
 * for what may have been lost; an order is asked again too, which its request id makes harmless.
 */
final class PaymentWatch extends AbstractBehavior<PaymentWatch.Message> {

    /** What a watch is told. */
    sealed interface Message permits PaymentAnswer, Tick, TooLate, Cancel {
    }

    record Tick() implements Message {
    }

    /** Whoever asked does not expect the payment to begin any more. */
    record TooLate() implements Message {
    }

    record Cancel() implements Message {
    }

    /** @param entity the way to it @param unanswered has this watch's order already, if there is one */
    record Payment(Bytes32 hash, Consumer<PaymentCommand> entity, UnansweredOrders unanswered) {
    }

    /** How often it is looked whether the orders of others are answered. */
    private static final Duration SOON = Duration.ofMillis(100);

    private final Payment payment;
    private final TimerScheduler<Message> timers;
    private final PaymentListener listener;
    private final long untilMs;
    private final Optional<Bytes32> requestId;
    private Optional<PaymentOrder> unconfirmed;
    private long revision = -1;

    private PaymentWatch(ActorContext<Message> context, TimerScheduler<Message> timers, Payment payment,
            Optional<PaymentOrder> order, PaymentListener listener, long nowMs) {
        super(context);
        this.payment = payment;
        this.timers = timers;
        this.untilMs = nowMs + order.map(asked -> asked.limits().timeoutMs()).orElse(0L);
        this.requestId = order.map(PaymentOrder::requestId);
        this.unconfirmed = order;
        this.listener = listener;
        ask();
    }

    /** @param order to be asked for; empty: only follow */
    static Behavior<Message> create(Payment payment, Optional<PaymentOrder> order,
            PaymentListener listener, Duration interval, InstantSource clock) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Tick(), interval);
            order.ifPresent(asked -> timers.startSingleTimer(new TooLate(),
                    Duration.ofMillis(asked.limits().timeoutMs())));
            return new PaymentWatch(context, timers, payment, order, listener, clock.millis());
        }));
    }

    @Override
    public Receive<Message> createReceive() {
        ReceiveBuilder<Message> builder = newReceiveBuilder();
        return builder.onAnyMessage(this::on).onSignal(PostStop.class, stopped -> repeatNoMore()).build();
    }

    private Behavior<Message> on(Message message) {
        return switch (message) {
            case Tick tick -> {
                ask();
                yield this;
            }
            case TooLate late -> repeatNoMore();
            case Cancel cancel -> Behaviors.stopped();
            case PaymentAnswer.Current current -> current(current.view());
            case PaymentAnswer.AlreadyExists exists -> refuse(PaymentListener.Refusal.IN_FLIGHT);
            case PaymentAnswer.AlreadyPaid paid -> refuse(PaymentListener.Refusal.PAID);
            case PaymentAnswer.Unknown unknown -> refuse(PaymentListener.Refusal.NOT_FOUND);
        };
    }

    private void ask() {
        ActorRef<PaymentAnswer> self = getContext().getSelf().narrow();
        if (unconfirmed.isPresent()) {
            payment.entity().accept(new PaymentCommand.Pay(unconfirmed.get(), untilMs, self));
        } else if (revision < 0 && payment.unanswered().has(payment.hash())) {
            timers.startSingleTimer("soon", new Tick(), SOON);
        } else {
            payment.entity().accept(new PaymentCommand.Track(revision, self));
        }
    }

    private Behavior<Message> repeatNoMore() {
        unconfirmed.ifPresent(order -> payment.unanswered().remove(payment.hash()));
        unconfirmed = Optional.empty();
        return this;
    }

    private Behavior<Message> current(PaymentView view) {
        repeatNoMore();
        if (view.revision() <= revision) {
            return this;
        }
        // An order whose time is over only asks: it must not take for its own what another has paid.
        boolean another = requestId.filter(own -> !own.equals(view.order().requestId())).isPresent();
        if (another && view.status() != PaymentStatus.FAILED) {
            return refuse(view.status() == PaymentStatus.SUCCEEDED ? PaymentListener.Refusal.PAID
                    : PaymentListener.Refusal.IN_FLIGHT);
        }
        revision = view.revision();
        listener.next(view);
        if (!view.isOver()) {
            return this;
        }
        listener.completed();
        return Behaviors.stopped();
    }

    private Behavior<Message> refuse(PaymentListener.Refusal reason) {
        listener.refused(reason);
        return Behaviors.stopped();
    }
}
