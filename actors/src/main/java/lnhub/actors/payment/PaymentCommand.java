package lnhub.actors.payment;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import lnhub.actors.payment.PaymentEvent.PaymentStarted;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** What can be asked of the entity of one payment hash, or told to it. */
public sealed interface PaymentCommand {

    /**
     * Repeating it with the same order is harmless.
     *
     * @param untilMs since the epoch: whoever asked does not expect it to begin later
     */
    record Pay(PaymentOrder order, long untilMs, ActorRef<PaymentAnswer> replyTo) implements PaymentCommand {
        boolean isOf(PaymentStarted run) {
            return run.order().requestId().equals(order.requestId());
        }

        /** It has waited since it was asked for. By a clock that is ahead it was asked for only now. */
        PaymentStarted start(long nowMs) {
            return new PaymentStarted(order, Math.min(nowMs, untilMs - order.limits().timeoutMs()));
        }
    }

    /** The same, over a route that is given. @param channel ours, the first of it */
    record PayOver(PaymentOrder order, ChannelRef channel, List<RouteHop> route, long untilMs,
            ActorRef<PaymentAnswer> replyTo) implements PaymentCommand {
        /** What it comes to now. */
        PaymentCommand at(long nowMs, RouteFinder routes) {
            if (nowMs < untilMs) {
                routes.given(order.requestId(), new RouteFinder.Path(channel, route));
            }
            return new Pay(order, untilMs, replyTo);
        }
    }

    /** Asks for the payment's state now and at every change. @param revision that is already known */
    record Track(long revision, ActorRef<PaymentAnswer> replyTo) implements PaymentCommand {
    }

    /** A channel has the HTLC of this attempt durably. */
    record Taken(long number) implements PaymentCommand {
    }

    /**
     * A channel does not take the HTLC of this attempt.
     *
     * @param channel that refuses; never empty
     * @param failure encoded (BOLT 4)
     */
    record Refused(long number, Optional<ChannelRef> channel, Bytes failure) implements PaymentCommand {
        /** Where a failover has lost an attempt its number is given anew, and its channel may still answer. */
        boolean isOfItsChannel(PaymentState state) {
            return state.attempt(number).filter(open -> channel.filter(open::isOpenIn).isPresent()).isPresent();
        }
    }

    /** How the HTLC of this attempt ended; told again until it is acknowledged. */
    record Settled(long number, ChannelRef channel, Settlement settlement) implements PaymentCommand {
    }

    /** Wakes the entity, which then does what it still has to. */
    record Wake() implements PaymentCommand {
    }

    /** From its shard, once it asked to leave memory. */
    record Stop() implements PaymentCommand {
    }

    /** What an entity tells itself; never leaves its JVM. */
    sealed interface Internal extends PaymentCommand {
    }

    /** @param lastNumber of the attempt before the search */
    record RouteFound(long lastNumber, RouteFinder.Wanted wanted, RouteFinder.Answer answer) implements Internal {
    }

    record AskAgain(long number) implements Internal {
    }

    /** Go on with what waited for a write. */
    record Next() implements Internal {
    }

    /** The operator's list has the payment as of this revision; 0: it could not be written. */
    record Listed(long revision) implements Internal {
    }

    record WatcherGone(ActorRef<PaymentAnswer> watcher) implements Internal {
    }
}
