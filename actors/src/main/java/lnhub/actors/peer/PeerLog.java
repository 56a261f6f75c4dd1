package lnhub.actors.peer;

import lnhub.actors.LogLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The warnings and refusals of one connection: nobody may fill our disk with them. */
final class PeerLog {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionActor.class);
    /** Between two heartbeats. */
    private static final int MAX_LOGGED = 10;
    /** A stranger can have any number of connections. */
    private static final LogLimit OF_ALL = new LogLimit(300);

    private int logged;

    void log(String format, Object... arguments) {
        LOG.atLevel(logged++ < MAX_LOGGED ? OF_ALL.level() : Level.DEBUG).log(format, arguments);
    }

    void heartbeat() {
        logged = 0;
    }
}
