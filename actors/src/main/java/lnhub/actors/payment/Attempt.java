package lnhub.actors.payment;

import java.util.Optional;
import lnhub.actors.payment.PaymentEvent.AttemptEnd;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.payment.PaymentEvent.PaymentSucceeded;
import lnhub.protocol.units.ChannelRef;

/** One try at a payment. @param end empty: its HTLC exists, or may */
public record Attempt(AttemptStarted start, Optional<AttemptEnd> end) {
    boolean isOpen() {
        return end.isEmpty();
    }

    boolean isOpenIn(ChannelRef channel) {
        return isOpen() && start.channel().equals(channel);
    }

    boolean isPaid() {
        return end.filter(PaymentSucceeded.class::isInstance).isPresent();
    }

    Attempt ended(AttemptEnd how) {
        return new Attempt(start, Optional.of(how));
    }
}
