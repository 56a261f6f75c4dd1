package lnhub.actors.payment;

import java.util.List;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** What has happened to a payment. Times are milliseconds since the epoch. */
public sealed interface PaymentEvent {

    /** The first time, or again after it had failed. @param atMs when it was asked for, or a little later */
    record PaymentStarted(PaymentOrder order, long atMs) implements PaymentEvent {
        /** No HTLC begins from then on. */
        long untilMs() {
            return atMs + order.limits().timeoutMs();
        }
    }

    /**
     * An offer is about to be made. With the order this is all that is needed to make exactly the same one again.
     *
     * @param number 1, 2, ... over all attempts ever made for this payment hash
     * @param channel ours, the only one that may carry this attempt
     * @param sessionKey of the onion: a secret
     */
    record AttemptStarted(long number, ChannelRef channel, List<RouteHop> hops, Bytes32 sessionKey, long atMs)
            implements PaymentEvent {
        public AttemptStarted {
            hops = List.copyOf(hops);
        }

        /** What the destination gets. */
        public long amountMsat() {
            return hops.getLast().amountMsat();
        }

        public long feeMsat() {
            return hops.getFirst().amountMsat() - amountMsat();
        }

        /** Without the session key. */
        @Override
        public String toString() {
            return "AttemptStarted(" + number + ", " + channel + ", " + hops + ")";
        }
    }

    /** How an attempt ended. */
    sealed interface AttemptEnd extends PaymentEvent {
        long number();

        long atMs();
    }

    /**
     * @param source who said so: 0 is this node, 1 the first hop's and so on; -1 when nobody can tell
     * @param code of BOLT 4, "Failure Messages"; -1 when it was unreadable
     */
    record AttemptFailed(long number, int source, int code, long atMs) implements AttemptEnd {
        static final int UNREADABLE = -1;
    }

    /** Paid: by what was thought to be the last attempt, or one given up before. */
    record PaymentSucceeded(long number, Bytes32 preimage, long atMs) implements AttemptEnd {
        /** Without the preimage. */
        @Override
        public String toString() {
            return "PaymentSucceeded(" + number + ")";
        }
    }

    record PaymentFailed(PaymentFailure reason, long atMs) implements PaymentEvent {
    }

    /**
     * Before an attempt that was read from the journal is offered again. A former host could otherwise still end it,
     * have its channel forget it, and the offer would be carried a second time. Also before an outcome that was only
     * read is acknowledged. It is the payment's write barrier.
     */
    record Resumed() implements PaymentEvent {
    }

    /**
     * An order came while another was under way. Its client hears that it has paid nothing, so a copy of it must not.
     *
     * @param untilMs when its time is over anyway
     */
    record OrderRefused(Bytes32 requestId, long untilMs, long atMs) implements PaymentEvent {
    }

    /** No later attempt gets that number. Only earlier builds wrote this. */
    record NumberUsed(long number) implements PaymentEvent {
    }
}
