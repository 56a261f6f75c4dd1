package lnhub.actors.channel;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;

/**
 * Attempts of our own payments that have acknowledged their outcome lately. The channel's state forgets them then, and
 * they have no floor. But a payment that has moved to another process overtakes what it had sent from the one before:
 * that offer would be taken as a new one, beside the attempt that has followed it.
 */
final class EndedAttempts {
    /** A link may lag for minutes before that costs a process its membership. What it brings so late is not taken. */
    private static final long OLDEST_MS = 60_000;
    /** Longer, since the payment's clock may be ahead of ours. */
    private static final long KEPT_MS = 2 * OLDEST_MS;

    private final InstantSource clock;
    /** What ended before this incarnation began it does not know. */
    private final long sinceMs;
    /** With the time of each, the oldest first. */
    private final SequencedMap<Origin, Long> ended = new LinkedHashMap<>();

    EndedAttempts(InstantSource clock) {
        this.clock = clock;
        this.sinceMs = clock.millis();
    }

    /** To be shown every command. @return the same, but that the time of an offer is over when its attempt is */
    Command checked(Command command) {
        while (!ended.isEmpty() && clock.millis() - ended.firstEntry().getValue() > KEPT_MS) {
            ended.pollFirstEntry();
        }
        if (command instanceof Command.SettleAcked(Origin.Local attempt)) {
            ended.putLast(attempt, clock.millis());
        }
        return command instanceof Command.OfferHtlc(Offer late) && mayBeOver(late)
                ? new Command.OfferHtlc(late.over()) : command;
    }

    /** A clock that was set back must not stop all payments until it has caught up. */
    private boolean mayBeOver(Offer offer) {
        return ended.containsKey(offer.origin()) || offer.wasSentBefore(clock.millis() - OLDEST_MS)
                || offer.wasSentBefore(sinceMs) && sinceMs <= clock.millis();
    }
}
