package lnhub.actors.directory;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.receptionist.Receptionist;
import akka.cluster.Cluster;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.cluster.ServiceKeys;
import lnhub.actors.cluster.TestClusters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A leader that finds actors of a process that is not up yet takes that process for removed, for hours. */
@Timeout(120)
class ListedOnceUpTest {
    private final ActorTestKit kit = ActorTestKit.create("listed", TestClusters.config(
            "akka.cluster.typed.receptionist.distributed-data.notify-subscribers-interval = 20 ms"));
    private final BlockingQueue<Set<ActorRef<QueryMessage>>> listings = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void aProcessIsListedOnlyOnceItIsUp() throws Exception {
        ActorRef<QueryMessage> member = kit.spawn(ThisMember.create(null, null, listings::add));
        listings.take(); // the receptionist has read all that it says at its start
        ActorRef<QueryMessage> later = kit.<QueryMessage>createTestProbe().ref();
        kit.system().receptionist().tell(Receptionist.register(ServiceKeys.named("this-process"), later));
        assertThat(listingWith(later)).hasSize(1);

        Cluster cluster = Cluster.get(kit.system());
        cluster.join(cluster.selfAddress());
        assertThat(listingWith(member)).hasSize(2);
    }

    private Set<ActorRef<QueryMessage>> listingWith(ActorRef<QueryMessage> actor) throws InterruptedException {
        Set<ActorRef<QueryMessage>> listed = listings.take();
        return listed.contains(actor) ? listed : listingWith(actor);
    }
}
