package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.ShardCoordinator;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import lnhub.actors.directory.HandOver;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.peer.Connections;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;

/**
 * On a busy machine shards are still being placed when the process that had them leaves. Each place is written to all
 * members, and one that has just ended never answers. Whether that happens is a matter of chance, and of load: the
 * process answers long enough for most machines, not for all. So this is run by hand, with -Dexcluded=interop.
 */
@Tag("benchmark")
@Timeout(600)
class PlacedWhileOneLeavesTest extends ProcessesFixture {
    private static final EntityTypeKey<String> KIND = EntityTypeKey.create(String.class, "placed");
    private static final int STOPS = 60;
    /** A shard for each entity. An answer is waited for ten seconds in production. */
    private static final Config SETTINGS = ConfigFactory.parseString("""
            akka.loglevel = WARNING
            akka.cluster.sharding { number-of-shards = 60000, updating-state-timeout = 10 minutes }
            """);

    private final Semaphore started = new Semaphore(0);
    private int entities;

    @Test
    void shardsArePlacedWhileAProcessLeaves() throws Exception {
        ActorSystem<Void> eldest = host();
        host();
        for (int stop = 0; stop < STOPS; stop++) {
            ActorSystem<Void> leaving = host();
            placeOne(eldest);
            HandOver.begin(leaving, new NodeChannels(new RelayPolicy(0, 0, 40, 1, 1)), new Connections(any -> false));
            CompletableFuture<?> ended = CoordinatedShutdown.get(leaving).runAll(CoordinatedShutdown.unknownReason())
                    .toCompletableFuture();
            while (!ended.isDone()) {
                placeOne(eldest);
            }
        }
    }

    private void placeOne(ActorSystem<?> system) throws InterruptedException {
        ClusterSharding.get(system).entityRefFor(KIND, String.valueOf(entities++)).tell("are you there?");
        assertThat(started.tryAcquire(20, TimeUnit.SECONDS)).as("shard %d is placed", entities).isTrue();
    }

    private ActorSystem<Void> host() {
        ActorSystem<Void> system = undecided(SETTINGS);
        ClusterSharding.get(system).init(Entity.of(KIND, entity -> Behaviors.<String>setup(context -> {
            started.release();
            return Behaviors.ignore();
        })).withAllocationStrategy(new WhereAsked()));
        join(system, address(systems.getFirst())).join();
        return system;
    }

    private static final class WhereAsked extends ShardCoordinator.AbstractShardAllocationStrategy {
        @Override
        public Future<ActorRef> allocateShard(ActorRef requester, String shard, Map<ActorRef, IndexedSeq<String>> all) {
            return Future.successful(requester);
        }

        @Override
        public Future<Set<String>> rebalance(Map<ActorRef, IndexedSeq<String>> all, Set<String> inProgress) {
            return Future.successful(Set.of());
        }
    }
}
