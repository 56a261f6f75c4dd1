package lnhub.actors.payment;

import java.util.Optional;
import lnhub.actors.payment.PaymentEvent.AttemptEnd;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.payment.PaymentEvent.PaymentSucceeded;
import lnhub.protocol.units.ChannelRef;

/** One try at a payment. @param end empty: its HTLC exists, or may */
public record Attempt(AttemptStarted start, Optional<AttemptEnd> end) {
    /** More than a standby can lack without the epoch telling. */
    private static final long SURE_AFTER_MS = 15_000;

    boolean isOpen() {
        return end.isEmpty();
    }

    boolean isOpenIn(ChannelRef channel) {
        return isOpen() && start.channel().equals(channel);
    }

    boolean isPaid() {
        return end.filter(PaymentSucceeded.class::isInstance).isPresent();
    }

    /** @param readMs when the journal was read: a peer who never signs its preimage has it told again and again */
    boolean isPaidForGood(long readMs) {
        return end.orElse(null) instanceof PaymentSucceeded paid && readMs - paid.atMs() >= SURE_AFTER_MS;
    }

    Attempt ended(AttemptEnd how) {
        return new Attempt(start, Optional.of(how));
    }
}
