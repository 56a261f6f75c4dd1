package lnhub.actors.cluster;

import static lnhub.actors.cluster.TestClusters.await;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.pattern.Patterns;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import lnhub.actors.forward.HostedChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The process with sharding's coordinator dies, and is never given up. */
@Tag("ci")
@Timeout(180)
class KnownHomesTest extends ProcessesFixture {
    private static final EntityTypeKey<String> KIND = EntityTypeKey.create(String.class, "known");
    private static final int SHARDS = 64;

    private final Set<String> heard = ConcurrentHashMap.newKeySet();

    @Test
    void aChannelThatWasNeverOfferedAnythingIsReachedAllTheSame() throws Exception {
        ActorSystem<Void> coordinates = host();
        ActorSystem<Void> hosts = host();
        ActorSystem<Void> offers = host();
        await(() -> regions(offers) == 3);
        Placement placement = new Placement(systems.stream().map(one -> address(one).toString()).toList(), List.of());
        int shard = IntStream.range(0, SHARDS).filter(n -> placement.host(n).equals(address(hosts).toString()))
                .findFirst().orElseThrow();
        ChannelRef ref = new ChannelRef(Bytes32.fromHex("%064x".formatted(shard)));
        tell(hosts, ref, "begin");
        await(() -> heard.contains("begin"));

        NodeChannels directory = new NodeChannels(new RelayPolicy(0, 0, 40, 1, 1_000_000));
        directory.remote().onArrival(new KnownHomes(offers, to -> tell(offers, to, "where"))::arrived);
        directory.remote().here("the host", new HostedChannel(ref, Optional.empty(), true, 1));
        await(() -> heard.contains("where"));
        coordinates.terminate();
        coordinates.getWhenTerminated().toCompletableFuture().join();

        tell(offers, ref, "an offer");
        await(() -> heard.contains("an offer"));
    }

    private static void tell(ActorSystem<?> from, ChannelRef to, String word) {
        ClusterSharding.get(from).entityRefFor(KIND, to.toHex()).tell(word);
    }

    private ActorSystem<Void> host() {
        ActorSystem<Void> system = undecided(ConfigFactory.parseString("akka.loglevel = WARNING"));
        ClusterSharding.get(system).init(PlacedById.place(system, Entity.of(KIND, _ ->
                Behaviors.receiveMessage(word -> {
                    heard.add(word);
                    return Behaviors.same();
                }))));
        join(system, address(systems.getFirst())).join();
        return system;
    }

    private static int regions(ActorSystem<?> system) {
        return ((ShardRegion.CurrentRegions) Patterns.ask(
                akka.cluster.sharding.ClusterSharding.get(Adapter.toClassic(system)).shardRegion(KIND.name()),
                ShardRegion.getCurrentRegionsInstance(), Duration.ofMinutes(1)).toCompletableFuture().join())
                .regions().size();
    }
}
