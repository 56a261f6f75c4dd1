package lnhub.actors.tower;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import lnhub.persistence.tables.TowerBacklog;
import lnhub.persistence.tables.TowerSessions;
import lnhub.persistence.tables.TowerSessions.Session;
import lnhub.protocol.tower.JusticeBlob;
import lnhub.protocol.tower.TowerMessage;

/** Sends this process's backlog to one tower at a time. It blocks, and is used by one thread. */
final class BacklogSender {
    /** Between two connections it is looked up whether tower and session are still to be used. */
    private static final int WINDOWS_PER_CONNECTION = 8;

    private final TowerBacklog backlog;
    private final TowerSessions sessions;
    private final SessionClient client;
    private final JusticeSigner signer;

    BacklogSender(TowerBacklog backlog, TowerSessions sessions, SessionClient client, JusticeSigner signer) {
        this.backlog = backlog;
        this.sessions = sessions;
        this.client = client;
        this.signer = signer;
    }

    /** Over one connection. @return whether more may wait */
    boolean send(KnownTowers.Tower tower) throws SQLException, TowerFailure, InterruptedException {
        Session session = client.take(tower);
        try (TowerConnection connection = client.connect(session, tower)) {
            for (int window = 1; true; window++) {
                int room = Math.min(TowerConnection.WINDOW, session.room());
                List<TowerBacklog.Row> rows = backlog.first(room);
                JusticeSigner.Signed signed = signer.sign(rows, session.feeratePerKw());
                if (!signed.dust().isEmpty()) {
                    backlog.remove(signed.dust());
                }
                boolean last = rows.size() < room || signed.blobs().size() == session.room()
                        || window == WINDOWS_PER_CONNECTION || signed.refusal().isPresent();
                session = send(signed.blobs(), session, connection, last);
                if (last) {
                    connection.awaitEnd();
                    client.confirmed(session);
                    if (signed.refusal().isPresent()) {
                        // Its state stays in the backlog, and the worker tries again after a pause.
                        throw new IllegalStateException(signed.refusal().get().text());
                    }
                    return rows.size() == room;
                }
            }
        }
    }

    /** What the tower confirms before it fails is recorded too, so that a slow one makes progress. */
    private Session send(SequencedMap<TowerBacklog.Row, JusticeBlob> blobs, Session session,
            TowerConnection connection, boolean last) throws SQLException, TowerFailure, InterruptedException {
        List<TowerMessage.StateUpdate> updates = new ArrayList<>();
        blobs.values().forEach(blob -> updates.add(new TowerMessage.StateUpdate(session.applied() + updates.size() + 1,
                session.applied(), last && updates.size() + 1 == blobs.size(), blob)));
        connection.send(updates);
        int confirmed = 0;
        try {
            for (TowerMessage.StateUpdate update : updates) {
                check(connection.read(TowerMessage.StateUpdateReply.class), update);
                confirmed++;
            }
            return session.at(session.applied() + confirmed);
        } finally {
            record(session.at(session.applied() + confirmed), blobs.keySet().stream().limit(confirmed).toList());
        }
    }

    private static void check(TowerMessage.StateUpdateReply reply, TowerMessage.StateUpdate update)
            throws TowerFailure {
        if (reply.code() != TowerMessage.OK) {
            throw new TowerFailure("it refuses a state with " + TowerMessage.describe(reply.code()));
        }
        if (reply.lastApplied() != update.sequence()) {
            throw new TowerFailure("it has confirmed update " + reply.lastApplied() + ", not " + update.sequence());
        }
    }

    /** The session first: it must not be deleted for want of a channel whose state has left the backlog. */
    private void record(Session session, List<TowerBacklog.Row> sent) throws SQLException {
        if (!sent.isEmpty()) {
            sessions.applied(session, sent.stream().map(row -> row.state().channel()).toList());
            backlog.remove(sent);
        }
    }
}
