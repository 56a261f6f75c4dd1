package lnhub.actors.tower;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.persistence.tables.TowerSessions;
import lnhub.persistence.tables.TowerSessions.Session;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.tower.JusticeBlob;
import lnhub.protocol.tower.TowerMessage;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, resumes and deletes this process's sessions with towers. It blocks, and is used by one thread. */
final class SessionClient {
    private static final Logger LOG = LoggerFactory.getLogger(SessionClient.class);

    private final Watchtowers.Node node;
    private final TowerSettings settings;
    private final TowerDialler dialler;
    private final TowerSessions sessions;
    private final String process;
    /** For each tower the session of which we know how far the tower has come. */
    private final Map<PublicKey, PublicKey> inStep = new HashMap<>();

    SessionClient(Watchtowers.Node node, TowerSettings settings, TowerDialler dialler, String process) {
        this.node = node;
        this.settings = settings;
        this.dialler = dialler;
        this.sessions = new TowerSessions(node.database());
        this.process = process;
    }

    /** One with room for an update. Until {@link #confirmed}, its next use asks the tower how far it has come. */
    Session take(KnownTowers.Tower tower) throws SQLException, TowerFailure, InterruptedException {
        PublicKey known = inStep.remove(tower.id());
        Optional<Session> open = sessions.open(tower.id(), process);
        if (open.isPresent() && open.get().feeratePerKw() != settings.feeratePerKw()) {
            sessions.end(open.get().id());
        } else if (open.isPresent()) {
            Session session = open.get().id().equals(known) ? open.get() : resume(open.get(), tower);
            if (session.room() > 0) {
                return session;
            }
        }
        Bytes32 salt = node.secrets().next();
        Session created = new Session(key(salt).publicKey(), salt, tower.id(), settings.maxUpdates(),
                settings.feeratePerKw(), 0, Optional.of(process));
        if (create(created, tower) != 0) {
            throw new TowerFailure("it claims to have updates of a new session");
        }
        sessions.add(created);
        return created;
    }

    /** The tower has confirmed every update that was sent in it. */
    void confirmed(Session session) {
        inStep.put(session.tower(), session.id());
    }

    /** Updates whose replies were lost are still in the backlog, and are sent again under later numbers. */
    private Session resume(Session stored, KnownTowers.Tower tower)
            throws SQLException, TowerFailure, InterruptedException {
        Session session = stored.at(create(stored, tower));
        if (session.applied() < stored.applied()) {
            LOG.error("watchtower {} has lost {} states of session {}, which cannot be sent again", tower.id(),
                    stored.applied() - session.applied(), stored.id());
        }
        sessions.applied(session, List.of());
        return session;
    }

    /** A tower that has the session says how far it has come. @return its last sequence number */
    private int create(Session session, KnownTowers.Tower tower) throws TowerFailure, InterruptedException {
        try (TowerConnection connection = connect(session, tower)) {
            connection.send(List.of(
                    new TowerMessage.CreateSession(JusticeBlob.TYPE, session.maxUpdates(), session.feeratePerKw())));
            TowerMessage.CreateSessionReply reply = connection.read(TowerMessage.CreateSessionReply.class);
            if (reply.code() != TowerMessage.OK && reply.code() != TowerMessage.ALREADY_EXISTS) {
                throw new TowerFailure("it refuses a session with " + TowerMessage.describe(reply.code()));
            }
            connection.awaitEnd();
            return Math.min(reply.lastApplied(), session.maxUpdates());
        }
    }

    /** A tower that is not active is not contacted: the session is only forgotten. */
    void delete(Session session, KnownTowers.Tower tower) throws SQLException, TowerFailure, InterruptedException {
        if (tower.active()) {
            try (TowerConnection connection = connect(session, tower)) {
                connection.send(List.of(new TowerMessage.DeleteSession()));
                int code = connection.read(TowerMessage.DeleteSessionReply.class).code();
                if (code != TowerMessage.OK && code != TowerMessage.UNKNOWN_SESSION) {
                    throw new TowerFailure("it refuses to delete a session with " + TowerMessage.describe(code));
                }
            }
        }
        sessions.delete(session.id());
    }

    TowerConnection connect(Session session, KnownTowers.Tower tower) throws TowerFailure, InterruptedException {
        return TowerConnection.open(dialler, key(session.salt()), tower.addresses(), node.chainHash(),
                settings.timeout());
    }

    private PrivateKey key(Bytes32 salt) {
        return PrivateKey.wrap(Hashes.hmacSha256(node.sessionSecret().unsafeArray(), salt.unsafeArray()).toArray());
    }
}
