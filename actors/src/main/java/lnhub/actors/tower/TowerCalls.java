package lnhub.actors.tower;

import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import lnhub.actors.Questions;
import lnhub.actors.api.Refused;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.peer.Transport;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.TowerCounts;
import lnhub.persistence.tables.TowerList;
import lnhub.persistence.tables.TowerSessions;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.wire.OnionNames;

/** Lists and changes the watchtowers. A change holds for all processes. */
public final class TowerCalls {
    /** Of one tower; a list shows those that take updates first. */
    private static final int MAX_SESSIONS = 1_000;

    private final TowerSettings settings;
    private final KnownTowers known;
    private final Access access;
    private final InstantSource clock;
    private final TowerList table;
    private final TowerSessions sessions;
    private final TowerCounts counts;

    /**
     * @param route how a host would be dialled
     * @param changed tells all processes of a tower that was changed
     */
    public record Access(Questions database, Function<String, Transport.Route> route, Consumer<PublicKey> changed) {
    }

    public record Listed(KnownTowers.Tower tower, int sessionCount, List<TowerSessions.Session> sessions) {
    }

    /** The totals as they were at {@code nowMs}. */
    public record Stats(TowerCounts.Totals totals, long nowMs) {
        /** Since the oldest pending state was revoked; zero without one. */
        public Duration longestWait() {
            return since(totals.oldestMs()).orElse(Duration.ZERO);
        }

        /** Since a state was last dropped, if one ever was. */
        public Optional<Duration> sinceDropped() {
            return since(totals.lastDroppedMs());
        }

        private Optional<Duration> since(long ms) {
            return ms == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(Math.max(0, nowMs - ms)));
        }
    }

    private interface Change {
        void make() throws SQLException;
    }

    TowerCalls(Watchtowers.Node node, TowerSettings settings, KnownTowers known, Access access) {
        this.settings = settings;
        this.known = known;
        this.access = access;
        this.clock = node.clock();
        this.table = new TowerList(node.database());
        this.sessions = new TowerSessions(node.database());
        this.counts = new TowerCounts(node.database());
    }

    /** Adds a tower or an address of it, and makes the tower active. */
    public CompletionStage<Void> add(PeerAddress tower) {
        return change(tower.nodeId(), () -> {
            Refusals.check(Secp256k1.isValid(tower.nodeId()), "pubkey is not a point of the curve");
            Refusals.check(tower.host().matches("[\\w.:-]{1,255}"),
                    "the address must be a host name or an IP address, with or without a port");
            Refusals.check(access.route().apply(tower.host()) != Transport.Route.NONE, OnionNames.isValid(tower.host())
                    ? "an onion address needs hub.tor.socks" : "it is not a valid onion address of version 3");
            List<TowerList.Row> others = table.all().stream()
                    .filter(row -> !tower.equals(new PeerAddress(row.id(), row.host(), row.port()))).toList();
            if (others.size() >= TowerList.MAX_ROWS) {
                throw new Refused(Refused.Code.RESOURCE_EXHAUSTED,
                        "there are " + TowerList.MAX_ROWS + " addresses of towers already: remove some");
            }
            table.add(tower.nodeId(), tower.host(), tower.port());
        });
    }

    /** A tower that has sessions stays listed, inactive. Refuses one of the settings. */
    public CompletionStage<Void> remove(PublicKey tower) {
        return change(tower, () -> table.remove(added(tower).id()));
    }

    /** It is not used until it is added again. Refuses one of the settings. */
    public CompletionStage<Void> deactivate(PublicKey tower) {
        return change(tower, () -> table.deactivate(added(tower).id()));
    }

    /** Refuses a tower's last address, and one of the settings. */
    public CompletionStage<Void> removeAddress(PeerAddress address) {
        return change(address.nodeId(), () -> {
            List<PeerAddress> addresses = find(address.nodeId()).addresses();
            if (!addresses.contains(address)) {
                throw Refusals.notFound("the tower has no address " + address.host() + ":" + address.port());
            }
            requireAdded(settings.towers().contains(address));
            if (addresses.size() == 1) {
                throw Refusals.precondition("it is the tower's last address: remove the tower by its pubkey alone");
            }
            table.removeAddress(address.nodeId(), address.host(), address.port());
        });
    }

    private CompletionStage<Void> change(PublicKey tower, Change change) {
        return access.database().ask(() -> {
            change.make();
            known.load();
            access.changed().accept(tower);
            return null;
        });
    }

    private KnownTowers.Tower find(PublicKey id) throws SQLException {
        return known.load().stream().filter(tower -> tower.id().equals(id)).findFirst()
                .orElseThrow(() -> Refusals.notFound("tower not found: " + id));
    }

    private KnownTowers.Tower added(PublicKey id) throws SQLException {
        KnownTowers.Tower tower = find(id);
        requireAdded(tower.inSettings());
        return tower;
    }

    private static void requireAdded(boolean inSettings) {
        if (inSettings) {
            throw Refusals.precondition("it stands in hub.watchtowers.towers: remove it there, and restart");
        }
    }

    /** No more updates are sent in it. */
    public CompletionStage<Void> terminate(PublicKey session) {
        return access.database().ask(() -> {
            if (!sessions.end(session)) {
                throw Refusals.notFound("session not found: " + session);
            }
            return null;
        });
    }

    public CompletionStage<List<Listed>> towers(boolean withSessions, boolean onlyOpenSessions) {
        return access.database().ask(() -> {
            List<Listed> towers = new ArrayList<>();
            for (KnownTowers.Tower tower : known.load()) {
                List<TowerSessions.Session> listed =
                        withSessions ? sessions.of(tower.id(), onlyOpenSessions, MAX_SESSIONS) : List.of();
                towers.add(new Listed(tower, sessions.count(tower.id(), onlyOpenSessions), listed));
            }
            return towers;
        });
    }

    /** Of all processes, since the first tower was added. */
    public CompletionStage<Stats> stats() {
        return access.database().ask(counts::totals).thenApply(totals -> new Stats(totals, clock.millis()));
    }

    public TowerSettings settings() {
        return settings;
    }
}
