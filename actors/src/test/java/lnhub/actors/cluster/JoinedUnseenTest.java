package lnhub.actors.cluster;

import static lnhub.actors.cluster.TestClusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.Cluster;
import akka.remote.testkit.Blackhole;
import akka.remote.testkit.Unthrottled;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leader hears of the actors of a process before it hears that another member has let it in. */
@Tag("proof")
@Timeout(300)
class JoinedUnseenTest extends ProcessesFixture {
    private static final ServiceKey<Object> KEY = ServiceKeys.named("any");
    private static final String AGE = "akka.cluster.typed.receptionist.prune-removed-older-than";
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void oneWhoseClockIsBehindIsFoundAllTheSame() throws Exception {
        Config settings = seemingOlderBy(Duration.ofMinutes(2));
        ActorSystem<Void> one = undecided(settings);
        ActorSystem<Void> two = undecided(settings);
        ActorSystem<Void> fresh = undecided(settings);
        join(one, address(one)).join();
        join(two, address(one)).join();
        // Once any link is cut, Akka's test mode drops the answers of all that it does not know yet.
        systems.forEach(from -> systems.forEach(to -> Adapter.toClassic(from)
                .actorSelection(address(to) + "/system").resolveOne(LONG).toCompletableFuture().join()));
        ActorSystem<Void> leader = address(one).getPort().get() < address(two).getPort().get() ? one : two;
        ActorSystem<Void> other = leader == one ? two : one;
        await(() -> address(leader).equals(Cluster.get(leader).state().getLeader()));
        TestProbe<Receptionist.Listing> listings = TestProbe.create(leader);
        leader.receptionist().tell(Receptionist.subscribe(KEY, listings.ref()));
        listings.receiveMessage(LONG);

        link(leader, other, Blackhole.getInstance());
        register(fresh);
        CompletableFuture<Object> letIn = join(fresh, address(other));
        listings.receiveMessage(LONG); // it has heard of the actor, and does not list it yet
        leader.receptionist().tell(tidyUp());
        ActorRef<Object> afterwards = register(leader);
        await(() -> listings.receiveMessage(LONG).getAllServiceInstances(KEY).contains(afterwards));
        link(leader, other, Unthrottled.getInstance());
        letIn.join();

        listings.awaitAssert(LONG, () -> {
            leader.receptionist().tell(Receptionist.find(KEY, listings.ref()));
            return assertThat(listings.receiveMessage(LONG).getAllServiceInstances(KEY)).hasSize(2);
        });
    }

    /** Akka reads the machine's clock: the limit of production is lowered instead. */
    private static Config seemingOlderBy(Duration time) {
        long left = Math.max(0, TestClusters.config("").getDuration(AGE).minus(time).toMillis());
        return ConfigFactory.parseString(AGE + " = " + left + " ms\n"
                + "akka.cluster.typed.receptionist.distributed-data.gossip-interval = 200 ms").withFallback(WITH_LINKS);
    }

    private static ActorRef<Object> register(ActorSystem<Void> system) {
        ActorRef<Object> actor = TestProbe.<Object>create(system).ref();
        system.receptionist().tell(Receptionist.register(KEY, actor));
        return actor;
    }

    /** What the receptionist tells itself every three seconds. */
    private static Receptionist.Command tidyUp() throws ReflectiveOperationException {
        return (Receptionist.Command) Class.forName(
                "akka.cluster.typed.internal.receptionist.ClusterReceptionist$RemoveTick$").getField("MODULE$")
                .get(null);
    }
}
