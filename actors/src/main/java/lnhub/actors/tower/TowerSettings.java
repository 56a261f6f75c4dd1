package lnhub.actors.tower;

import java.time.Duration;
import java.util.List;
import lnhub.actors.peer.PeerAddress;

/**
 * The section hub.watchtowers.
 *
 * @param maxUpdates states in one session
 * @param feeratePerKw of justice transactions
 * @param maxBacklog states of one process that may wait for a tower
 * @param timeout how long a tower may take for the messages that it is sent at once
 */
public record TowerSettings(List<PeerAddress> towers, int maxUpdates, int feeratePerKw, int maxBacklog,
        Duration timeout) {

    public static final int DEFAULT_PORT = 9911;
    /** As lnd's. */
    public static final Duration TIMEOUT = Duration.ofSeconds(15);
}
