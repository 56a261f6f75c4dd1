package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import akka.actor.InternalActorRef;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A process that is stopped waits three seconds to be asked for its shards. On a busy machine that may be too few. */
@Tag("proof")
@Timeout(120)
class SlowHandOverTest extends ProcessesFixture {
    private static final EntityTypeKey<String> KIND = EntityTypeKey.create(String.class, "moved");
    private static final int SHARDS = 64;
    private static final Duration SOON = Duration.ofSeconds(20);
    /** Ten seconds in production: here no slow machine can be taken for it. */
    private static final Config SETTINGS = ConfigFactory.parseString("""
            akka.loglevel = WARNING
            akka.cluster.sharding.handoff-timeout = 10 minutes
            """);

    /** Where entities have started. */
    private final BlockingQueue<ActorSystem<?>> hosts = new LinkedBlockingQueue<>();
    private ActorSystem<Void> eldest;
    private ActorSystem<Void> leaving;
    private String entity;

    @BeforeEach
    void hostAnEntityInTheYoungerProcess() throws Exception {
        eldest = host();
        leaving = host();
        TestClusters.await(() -> ((ShardRegion.CurrentRegions) Patterns.ask(region(eldest),
                ShardRegion.getCurrentRegionsInstance(), SOON).toCompletableFuture().join()).regions().size() == 2);
        String there = address(leaving).toString();
        Placement placement = new Placement(Set.of(address(eldest).toString(), there), List.of());
        entity = "%04x".formatted(IntStream.range(0, SHARDS).filter(shard -> placement.host(shard).equals(there))
                .findFirst().orElseThrow());
        assertThat(nextHost()).isSameAs(leaving);
    }

    @Test
    void whatAStoppedProcessHasHandedOverBeginsElsewhere() throws Exception {
        stopUntilItsShardsAreGone();

        assertThat(nextHost()).isSameAs(eldest);
    }

    @Test
    void whatAStoppedProcessWasNotAskedForInTimeBeginsElsewhereAtOnce() throws Exception {
        InternalActorRef coordinator = (InternalActorRef) Adapter.toClassic(eldest)
                .actorSelection("/system/sharding/" + KIND.name() + "Coordinator/singleton/coordinator")
                .resolveOne(SOON).toCompletableFuture().join();

        coordinator.suspend();
        stopUntilItsShardsAreGone();
        coordinator.resume(null);

        assertThat(nextHost()).isSameAs(eldest);
    }

    private void stopUntilItsShardsAreGone() {
        akka.actor.ActorRef region = region(leaving);
        TestProbe<Object> watcher = TestProbe.create(eldest);
        CoordinatedShutdown.get(leaving).runAll(CoordinatedShutdown.unknownReason());
        watcher.expectTerminated(Adapter.toTyped(region), SOON);
    }

    /** Asks again and again, as connections do. @return null if it starts nowhere */
    private ActorSystem<?> nextHost() throws InterruptedException {
        ActorSystem<?> host = null;
        for (int asked = 0; host == null && asked < SOON.toSeconds(); asked++) {
            ClusterSharding.get(eldest).entityRefFor(KIND, entity).tell("are you there?");
            host = hosts.poll(1, TimeUnit.SECONDS);
        }
        return host;
    }

    private ActorSystem<Void> host() {
        ActorSystem<Void> system = undecided(SETTINGS);
        ClusterSharding.get(system).init(PlacedById.place(system, Entity.of(KIND, started -> Behaviors.setup(any -> {
            hosts.add(system);
            return Behaviors.ignore();
        }))));
        join(system, address(systems.getFirst())).join();
        return system;
    }

    private static akka.actor.ActorRef region(ActorSystem<?> system) {
        return akka.cluster.sharding.ClusterSharding.get(system).shardRegion(KIND.name());
    }
}
