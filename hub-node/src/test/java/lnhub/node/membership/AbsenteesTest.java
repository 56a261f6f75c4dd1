package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import java.sql.SQLException;
import java.util.List;
import lnhub.node.Await;
import lnhub.persistence.tables.Processes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two that the database lists as members, and that are not in one cluster. */
@Tag("ci")
class AbsenteesTest extends MembershipFixture {
    private static final int MANY = 20;

    private ActorSystem system;
    private Membership founder;

    @BeforeEach
    void found() throws Exception {
        system = system();
        founder = process("founder");
        founder.inCluster(system);
        founder.join(system);
        Await.until("it knows that it is up", () -> Cluster.get(system).selfMember().status() == MemberStatus.up());
    }

    @Test
    void ofTwoClustersOneGoesOn() throws Exception {
        assertThat(listedBeside("akka://hub@127.0.0.1:2", 1)).as("it may be on its way out").contains("other");
        assertThat(listedBeside("akka://hub@127.0.0.1:2", MANY)).containsExactly("founder");
    }

    @Test
    void whoHasLeftAndIsSlowToEndStrikesNobodyOff() throws Exception {
        Cluster.get(system).leave(Cluster.get(system).selfAddress());
        Await.until("it has left", Cluster.get(system)::isTerminated);

        assertThat(listedBeside("akka://hub@127.0.0.1:2", MANY)).containsExactly("founder", "other");
    }

    @Test
    void aMemberOfTheSameClusterStays() throws Exception {
        Cluster other = Cluster.get(system());
        other.join(Cluster.get(system).selfAddress());
        Await.until("a cluster of two", () -> members(system) == 2);

        assertThat(listedBeside(other.selfAddress().toString(), MANY)).containsExactly("founder", "other");
    }

    private List<String> listedBeside(String address, int heartbeats) throws SQLException {
        processes.start("other", "other", address, DEAD);
        for (int i = 0; i < heartbeats; i++) {
            processes.heard("other", Processes.Stage.MEMBER);
            founder.heartbeat();
        }
        return processes.all().stream().map(Processes.Row::id).toList();
    }
}
