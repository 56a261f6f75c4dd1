package lnhub.actors.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.crypto.PublicKey;

/** The client of lnd's watchtowers. What is changed here holds for all processes. */
public interface TowerApi {
    /** Of one tower; a list shows those that take updates first. */
    int MAX_SESSIONS = 1_000;

    /** Adds a tower or an address of it, and makes the tower active. */
    CompletionStage<Void> add(PeerAddress tower);

    /** A tower that has sessions stays listed, inactive. Refuses one of the settings. */
    CompletionStage<Void> remove(PublicKey tower);

    /** Refuses a tower's last address, and one of the settings. */
    CompletionStage<Void> removeAddress(PeerAddress tower);

    /** It is not used until it is added again. Refuses one of the settings. */
    CompletionStage<Void> deactivate(PublicKey tower);

    /** No more updates are sent in it. */
    CompletionStage<Void> terminate(PublicKey session);

    CompletionStage<List<Tower>> towers(boolean withSessions, boolean onlyOpenSessions);

    /** Of all processes, since the first tower was added. */
    CompletionStage<Stats> stats();

    Policy policy();

    record Tower(PublicKey id, List<PeerAddress> addresses, boolean active, int sessionCount, List<Session> sessions) {
    }

    record Session(PublicKey id, int applied, Policy policy) {
    }

    record Policy(int maxUpdates, int feeratePerKw) {
    }

    /**
     * @param longestWait since the oldest pending state was revoked; zero without one
     * @param sinceDropped since a state was last dropped, if one ever was
     */
    record Stats(long sent, long pending, Duration longestWait, long dropped, Optional<Duration> sinceDropped,
            long sessionsAcquired, long sessionsExhausted) {
    }
}
