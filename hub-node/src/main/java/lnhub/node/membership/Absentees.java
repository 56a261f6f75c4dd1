package lnhub.node.membership;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private Map<String, Integer> silent = Map.of();

    Absentees(Processes processes) {
        this.processes = processes;
    }

    /** The database was away, perhaps for all. */
    void countAnew() {
        silent = Map.of();
    }

    /**
     * A member that has lost its way to the database, and only that, is there for the others: its channels could not go
     * on anywhere, not even to be closed in time.
     */
    void look(ActorSystem system, List<Row> rows) throws SQLException {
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
