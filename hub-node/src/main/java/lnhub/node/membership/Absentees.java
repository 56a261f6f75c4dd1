package lnhub.node.membership;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.CoordinatedShutdown;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Processes.Row;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the cluster's members with those that the database hears of, and gives up who is missing from either. */
final class Absentees {
    private static final Logger LOG = LoggerFactory.getLogger(Absentees.class);
    private static final Duration DEAD = Processes.DEAD;
    /** Heartbeats of ours during which another was taken for dead: counted, since the database's clock may jump. */
    private static final int GIVEN_UP_AFTER = 15;

    private final Processes processes;
    private final String id;
    private Map<String, Integer> silent = Map.of();
    /** For how many looks in a row the database has heard of a member, by its id, that this cluster does not have. */
    private Map<String, Integer> outside = Map.of();

    /** @param id of this process */
    Absentees(Processes processes, String id) {
        this.processes = processes;
        this.id = id;
    }

    /** The database was away, perhaps for all. */
    void countAnew() {
        silent = Map.of();
        outside = Map.of();
    }

    /** With each heartbeat that got through. */
    void look(ActorSystem system, List<Row> rows) throws SQLException {
        goOnWithoutSilent(system, rows);
        goOnWithoutOtherCluster(system, rows);
    }

    /**
     * One that was just let in may be the last member before it could tell the database so, and another one founds a
     * second cluster meanwhile. Neither misses anybody, and each hosts every channel. Who asks first goes on.
     */
    private void goOnWithoutOtherCluster(ActorSystem system, List<Row> rows) throws SQLException {
        Set<String> ours = StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .map(member -> member.address().toString()).collect(Collectors.toSet());
        List<Row> others = isWell(system, rows) ? rows.stream().filter(row -> row.isMember() && !row.address().isEmpty()
                && row.silent().compareTo(DEAD) < 0 && !ours.contains(row.address())).toList() : List.of();
        outside = others.stream().collect(Collectors.toMap(Row::id, row -> outside.getOrDefault(row.id(), 0) + 1));
        if (outside.containsValue(GIVEN_UP_AFTER) && processes.goOnWith(id, ours, Set.of())) {
            LOG.warn("{} run this node outside its cluster: this process goes on without them",
                    others.stream().map(Row::address).toList());
        }
    }

    /** To one that has left, and is slow to end, all others are outside. One that is deaf must not be who stays. */
    private boolean isWell(ActorSystem system, List<Row> rows) {
        Cluster cluster = Cluster.get(system);
        return CoordinatedShutdown.get(system).getShutdownReason().isEmpty() && !cluster.isTerminated()
                && cluster.selfMember().status() == MemberStatus.up()
                && rows.stream().anyMatch(row -> row.id().equals(id) && row.stage() == Processes.Stage.MEMBER);
    }

    /**
     * A member that has lost its way to the database, and only that, is there for the others: its channels could not go
     * on anywhere, not even to be closed in time.
     */
    private void goOnWithoutSilent(ActorSystem system, List<Row> rows) throws SQLException {
        Map<String, Integer> now = new HashMap<>();
        for (Row row : rows) {
            if (row.isMember() && row.silent().compareTo(DEAD) >= 0) {
                now.put(row.id(), silent.getOrDefault(row.id(), 0) + 1);
                if (now.get(row.id()) == GIVEN_UP_AFTER) {
                    goOnWithout(system, row, rows.subList(rows.indexOf(row) + 1, rows.size()));
                    processes.gone(row.id());
                }
            }
        }
        for (Address member : unlisted(system, rows)) {
            now.put(member.toString(), silent.getOrDefault(member.toString(), 0) + 1);
            if (now.get(member.toString()) == GIVEN_UP_AFTER) {
                LOG.warn("{} was struck off and does not end: the others go on without it", member);
                Cluster.get(system).down(member);
            }
        }
        silent = now;
    }

    /** Without the database such a one does not see that its row is gone. That of a killed start does not count. */
    private static List<Address> unlisted(ActorSystem system, List<Row> all) {
        List<Row> rows = all.stream().filter(row -> row.isMember() || row.silent().compareTo(DEAD) < 0).toList();
        return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .filter(member -> member.status() == MemberStatus.up()).map(Member::address)
                .filter(member -> !member.equals(Cluster.get(system).selfAddress()))
                .filter(member -> rows.stream().noneMatch(row -> row.address().equals(member.toString()))).toList();
    }

    /** @param later processes, one of which may have its address now */
    private static void goOnWithout(ActorSystem system, Row silent, List<Row> later) {
        if (later.stream().noneMatch(row -> row.address().equals(silent.address()))) {
            LOG.warn("{} does not reach the database: the others go on without it", silent.address());
            Cluster.get(system).down(AddressFromURIString.parse(silent.address()));
        }
    }
}
