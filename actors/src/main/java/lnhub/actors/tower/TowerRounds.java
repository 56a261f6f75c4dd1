package lnhub.actors.tower;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.TowerBacklog;
import lnhub.persistence.tables.TowerSessions;

/** The job of the thread that talks to towers: it sends the backlog, and now and then deletes obsolete sessions. */
final class TowerRounds {
    /** Each connection costs a handshake, so states gather for a second. */
    private static final Duration GATHER = Duration.ofSeconds(1);
    /** In ticks. */
    private static final int UPKEEP_EVERY = 12;
    private static final int DELETIONS_PER_UPKEEP = 32;

    private final Watchtowers.Node node;
    private final KnownTowers towers;
    private final TowerRotation rotation;
    private final TowerBacklog backlog;
    private final TowerSessions sessions;
    private final SessionClient client;
    private final JusticeSigner signer;
    private final BacklogSender sender;
    private final Processes processes;
    private Set<String> running = Set.of();
    private long upkeepNanos = System.nanoTime();

    TowerRounds(Watchtowers.Node node, KnownTowers towers, TowerRotation rotation, TowerBacklog backlog,
            SessionClient client) {
        this.node = node;
        this.towers = towers;
        this.rotation = rotation;
        this.backlog = backlog;
        this.sessions = new TowerSessions(node.database());
        this.client = client;
        this.signer = new JusticeSigner(node);
        this.sender = new BacklogSender(backlog, sessions, client, signer);
        this.processes = new Processes(node.database());
    }

    Worker.Pause run() throws SQLException, InterruptedException {
        Worker.Pause idle = new Worker.Pause(Collections.min(List.of(GATHER, node.tick())), node.tick());
        if (towers.load().isEmpty()) {
            return idle;
        }
        upkeep();
        if (towers.active().isEmpty() || signer.isAway() || backlog.first(1).isEmpty()) {
            return idle;
        }
        Optional<KnownTowers.Tower> tower = rotation.next(towers.active());
        if (tower.isEmpty()) {
            return new Worker.Pause(idle.least(), idle.least());
        }
        try {
            boolean more = sender.send(tower.get());
            rotation.succeeded(tower.get().id());
            return more ? Worker.Pause.NONE : idle;
        } catch (TowerFailure failure) {
            rotation.failed(tower.get().id(), failure.getMessage());
            return Worker.Pause.NONE;
        }
    }

    private void upkeep() throws SQLException, InterruptedException {
        Set<String> now = processes.all().stream().map(Processes.Row::id).collect(Collectors.toSet());
        boolean due = System.nanoTime() - upkeepNanos >= 0;
        // Also without a change: a process that was given up may have added rows since.
        if (due || !now.equals(running)) {
            backlog.adopt();
            running = now;
        }
        if (due) {
            upkeepNanos = System.nanoTime() + node.tick().multipliedBy(UPKEEP_EVERY).toNanos();
            if (node.isOldest().getAsBoolean()) {
                deleteObsoleteSessions();
            }
        }
    }

    private void deleteObsoleteSessions() throws SQLException, InterruptedException {
        sessions.forgetClosedChannels();
        for (KnownTowers.Tower tower : towers.all()) {
            try {
                if (rotation.isDue(tower.id())) {
                    for (TowerSessions.Session session : sessions.obsolete(tower.id(), DELETIONS_PER_UPKEEP)) {
                        client.delete(session, tower);
                    }
                }
            } catch (TowerFailure failure) {
                rotation.failed(tower.id(), failure.getMessage());
            }
        }
    }
}
