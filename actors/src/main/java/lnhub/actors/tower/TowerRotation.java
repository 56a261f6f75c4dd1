package lnhub.actors.tower;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import lnhub.protocol.crypto.PublicKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Which tower is used: the same one until it fails, then the next. One that has failed waits with backoff. */
final class TowerRotation {
    static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    static final Duration LONGEST_PAUSE = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(TowerRotation.class);
    /** Once an hour, at the longest pause. */
    private static final int WARN_EVERY = 30;

    private final LongSupplier nanoTime;
    private final Map<PublicKey, Backoff> failing = new ConcurrentHashMap<>();
    private int turn;

    private record Backoff(int failures, long untilNanos) {
    }

    TowerRotation(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Empty while all of them wait. */
    Optional<KnownTowers.Tower> next(List<KnownTowers.Tower> towers) {
        for (int tried = 0; tried < towers.size(); tried++) {
            KnownTowers.Tower tower = towers.get((turn + tried) % towers.size());
            if (isDue(tower.id())) {
                turn = (turn + tried) % towers.size();
                return Optional.of(tower);
            }
        }
        return Optional.empty();
    }

    boolean isDue(PublicKey tower) {
        Backoff backoff = failing.get(tower);
        return backoff == null || nanoTime.getAsLong() - backoff.untilNanos() >= 0;
    }

    void failed(PublicKey tower, String why) {
        int before = failing.getOrDefault(tower, new Backoff(0, 0)).failures();
        long pause = Math.min(FIRST_PAUSE.toNanos() << Math.min(before, 16), LONGEST_PAUSE.toNanos());
        failing.put(tower, new Backoff(before + 1, nanoTime.getAsLong() + pause));
        turn++;
        LOG.atLevel(before % WARN_EVERY == 0 ? Level.WARN : Level.DEBUG)
                .log("watchtower {} has failed, and is tried again later: {}", tower, why);
    }

    void succeeded(PublicKey tower) {
        if (failing.remove(tower) != null) {
            LOG.info("watchtower {} takes states again", tower);
        }
    }

    /** The operator has changed it, so it is tried at once. Any thread may call this. */
    void reset(PublicKey tower) {
        failing.remove(tower);
    }
}
