package lnhub.protocol.channel;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A pause in a channel's updates (BOLT 2, "Channel Quiescence"). It ends with the connection.
 *
 * @param sinceMs by {@link Context#steadyMs}; empty while there is none
 * @param initiator whether it is ours to say what happens in it
 * @param sent whether we have sent stfu
 * @param received whether the peer has
 * @param waiting forwards and payments that are answered when it ends, or has lasted too long
 */
public record Quiescence(OptionalLong sinceMs, boolean initiator, boolean sent, boolean received, SpliceStep step,
        List<Offer> waiting) {
    public static final Quiescence NONE =
            new Quiescence(OptionalLong.empty(), false, false, false, new SpliceStep.None(), List.of());
    /** An honest splice takes a second or two. Beyond that a forward does better on a parallel channel. */
    private static final long OFFERS_WAIT_MS = 3_000;
    private static final int MAX_WAITING = 483;

    public static Quiescence begun(long steadyMs, boolean initiator, SpliceStep step) {
        return new Quiescence(OptionalLong.of(steadyMs), initiator, false, false, step, List.of());
    }

    /** From the first request or stfu on: we propose no update. */
    public boolean isActive() {
        return sinceMs.isPresent();
    }

    /** Whether nothing of a pause is left to do. */
    public boolean isAtRest() {
        return !isActive() && step instanceof SpliceStep.None;
    }

    public long lastedMs(long steadyMs) {
        return steadyMs - sinceMs.orElse(steadyMs);
    }

    public boolean letsOffersWait(long steadyMs) {
        return lastedMs(steadyMs) < OFFERS_WAIT_MS;
    }

    public boolean hasRoom() {
        return waiting.size() < MAX_WAITING;
    }

    public Quiescence stfuSent() {
        return new Quiescence(sinceMs, initiator, true, received, step, waiting);
    }

    /** @param stillInitiator false where the peer's stfu takes precedence over ours */
    public Quiescence stfuReceived(boolean stillInitiator) {
        return new Quiescence(sinceMs, stillInitiator, sent, true, step, waiting);
    }

    public Quiescence at(SpliceStep next) {
        return new Quiescence(sinceMs, initiator, sent, received, next, waiting);
    }

    /** An offer that is repeated waits once. */
    public Quiescence keeping(Offer offer) {
        return with(Stream.concat(waiting.stream().filter(other -> !other.origin().equals(offer.origin())),
                Stream.of(offer)).toList());
    }

    public Quiescence with(List<Offer> offers) {
        return new Quiescence(sinceMs, initiator, sent, received, step, offers);
    }
}
