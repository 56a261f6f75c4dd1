package lnhub.actors.peer;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/**
 * How long to wait before a peer is dialled again. What ended a connection right after it was made will end the next
 * one too, so the pauses grow until one lasts: a peer that answers each connection with the same error is not dialled
 * several times a second. Nor are they the same at both ends: two nodes that dial each other at the same moment each
 * hang up on the connection that came first there, which is the other one's, and would do so again and again in step.
 * Beyond {@link #SHORT} a pause is at most a tenth of the time that the peer has been away, so one that only restarts
 * is found soon.
 */
final class Pauses {
    static final Duration FIRST = Duration.ofMillis(500);
    /** A connection has led to something when it was there for so long. */
    static final Duration LASTING = Duration.ofSeconds(5);
    /** The longest pause at first: all three addresses that a peer usually has are tried every ten seconds. */
    static final Duration SHORT = Duration.ofSeconds(5);
    static final Duration LONGEST = Duration.ofMinutes(5);
    private static final int PARTS_OF_THE_ABSENCE = 10;

    private final InstantSource clock;
    private final DoubleSupplier random;
    private Duration next = FIRST;
    private Optional<Instant> connectedAt = Optional.empty();
    /** The end of the last connection that lasted. After a start or a failover every peer counts as just gone. */
    private Instant awaySince;

    /** @param random from 0 to 1 */
    Pauses(InstantSource clock, DoubleSupplier random) {
        this.clock = clock;
        this.random = random;
        this.awaySince = clock.instant();
    }

    /** A connection that replaces another one continues it. */
    void connected() {
        connectedAt = connectedAt.or(() -> Optional.of(clock.instant()));
    }

    void disconnected() {
        Instant now = clock.instant();
        if (connectedAt.filter(since -> !now.isBefore(since.plus(LASTING))).isPresent()) {
            next = FIRST;
            awaySince = now;
        }
        connectedAt = Optional.empty();
    }

    /**
     * The pause before the next attempt, or as little as half of it; the one after it is up to twice as long.
     *
     * @param urgent whether it must be short, however long the peer has been away
     */
    Duration take(boolean urgent) {
        long awayMs = urgent ? 0 : Duration.between(awaySince, clock.instant()).toMillis();
        long longestMs = Math.clamp(awayMs / PARTS_OF_THE_ABSENCE, SHORT.toMillis(), LONGEST.toMillis());
        Duration pause = Duration.ofMillis(Math.min(next.toMillis(), longestMs));
        next = pause.multipliedBy(2);
        return pause.minusMillis((long) (pause.toMillis() / 2 * random.getAsDouble()));
    }
}
