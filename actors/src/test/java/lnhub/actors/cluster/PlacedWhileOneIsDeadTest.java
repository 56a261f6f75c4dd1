package lnhub.actors.cluster;

import static lnhub.actors.cluster.TestClusters.await;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a shard lives is written to all members, also to one that was killed and is not given up yet. */
@Tag("proof")
@Timeout(120)
class PlacedWhileOneIsDeadTest extends ProcessesFixture {
    private static final EntityTypeKey<String> KIND = EntityTypeKey.create(String.class, "placed");
    private static final int SHARDS = 64;
    private static final Duration SOON = Duration.ofSeconds(20);
    /** Ten seconds in production: here no slow machine can be taken for it. */
    private static final Config SETTINGS = ConfigFactory.parseString("""
            akka.loglevel = WARNING
            akka.cluster.sharding.updating-state-timeout = 10 minutes
            """);

    private record Started(String entity, Address where) {
    }

    private final Set<Started> started = ConcurrentHashMap.newKeySet();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatItHostedBeginsElsewhereWhenItIsGivenUp(boolean anotherIsPlacedMeanwhile) throws Exception {
        ActorSystem<Void> stays = host();
        ActorSystem<Void> dies = host();
        Address dead = address(dies);
        await(() -> regions(stays) == 2);
        Placement placement = new Placement(Set.of(address(stays).toString(), dead.toString()), List.of());
        List<String> there = IntStream.range(0, SHARDS).filter(shard -> placement.host(shard).equals(dead.toString()))
                .mapToObj("%04x"::formatted).toList();
        assertThat(begins(stays, new Started(there.getFirst(), dead))).isTrue();
        // With one each, the next goes to the dead one again.
        assertThat(begins(stays, new Started(there.get(1), address(stays)))).isTrue();

        dies.terminate();
        dies.getWhenTerminated().toCompletableFuture().join();
        if (anotherIsPlacedMeanwhile) {
            ClusterSharding.get(stays).entityRefFor(KIND, there.getLast()).tell("are you there?");
        }
        await(() -> !Cluster.get(stays).state().getUnreachable().isEmpty());
        Cluster.get(stays).down(dead);

        assertThat(begins(stays, new Started(there.getFirst(), address(stays)))).isTrue();
    }

    /** Asks again and again, as connections do. */
    private boolean begins(ActorSystem<?> asking, Started wanted) {
        long end = System.nanoTime() + SOON.toNanos();
        while (!started.contains(wanted) && System.nanoTime() - end < 0) {
            ClusterSharding.get(asking).entityRefFor(KIND, wanted.entity()).tell("are you there?");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        return started.contains(wanted);
    }

    private ActorSystem<Void> host() {
        ActorSystem<Void> system = undecided(SETTINGS);
        ClusterSharding.get(system).init(PlacedById.place(system, Entity.of(KIND, entity -> Behaviors.setup(any -> {
            started.add(new Started(entity.getEntityId(), address(system)));
            return Behaviors.ignore();
        }))));
        join(system, address(systems.getFirst())).join();
        return system;
    }

    private static int regions(ActorSystem<?> system) {
        return ((ShardRegion.CurrentRegions) Patterns.ask(
                akka.cluster.sharding.ClusterSharding.get(Adapter.toClassic(system)).shardRegion(KIND.name()),
                ShardRegion.getCurrentRegionsInstance(), SOON).toCompletableFuture().join()).regions().size();
    }
}
