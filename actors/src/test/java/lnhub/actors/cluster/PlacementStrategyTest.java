package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.ExtendedActorSystem;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.cluster.typed.Leave;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.collection.immutable.IndexedSeq;
import scala.jdk.javaapi.CollectionConverters;

/** Real cluster sharding over several actor systems: where entities are is asked of the entities themselves. */
@Tag("ci")
@Timeout(300)
class PlacementStrategyTest {
    record Where(ActorRef<Here> replyTo) {
    }

    record Here(String address) {
    }

    private static final EntityTypeKey<Where> PEER = EntityTypeKey.create(Where.class, "peer");
    private static final EntityTypeKey<Where> CHANNEL = EntityTypeKey.create(Where.class, "channel");
    private static final int PEERS = 40;
    private static final int SHARDS = 64;

    private final List<ActorSystem<Void>> systems = new ArrayList<>();

    private ActorSystem<Void> start() {
        Config config = TestClusters.config("akka.loglevel = WARNING");
        KryoRegistry registry = KryoRegistry.builder().register(9_000, Where.class, 1)
                .register(9_001, Here.class, 1).build();
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "placement", ActorSystemSetup.create(
                BootstrapSetup.create(config), AkkaKryoSerializer.setup(registry)));
        systems.add(system);
        String here = Cluster.get(system).selfMember().address().toString();
        Moves moves = inQuickRounds();
        for (EntityTypeKey<Where> key : List.of(PEER, CHANNEL)) {
            Entity<Where, ShardingEnvelope<Where>> entity = Entity.of(key, one -> answering(here));
            ClusterSharding.get(system).init(PlacedById.place(system, entity, moves));
        }
        Cluster.get(system).manager().tell(Join.create(Cluster.get(systems.getFirst()).selfMember().address()));
        Settled.in(system).after(Duration.ZERO, () -> true);
        return system;
    }

    /** A round is over whenever it is asked. */
    private static Moves inQuickRounds() {
        AtomicLong nanos = new AtomicLong();
        return new Moves(() -> nanos.addAndGet(Moves.ROUND.toNanos()));
    }

    private static Behavior<Where> answering(String here) {
        return Behaviors.receiveMessage(where -> {
            where.replyTo().tell(new Here(here));
            return Behaviors.same();
        });
    }

    @AfterEach
    void stop() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
    }

    private static String where(ActorSystem<?> system, EntityTypeKey<Where> key, String id) {
        while (true) {
            try {
                return ClusterSharding.get(system).entityRefFor(key, id).<Here>ask(Where::new, Duration.ofSeconds(2))
                        .toCompletableFuture().join().address();
            } catch (CompletionException lostWhileMoving) {
                assertThat(lostWhileMoving).hasMessageContaining("timed out");
            }
        }
    }

    private static PublicKey peer(int n) {
        return PrivateKey.wrap(Hashes.sha256(new byte[] {(byte) n, 1}).toArray()).publicKey();
    }

    /** Asks until every channel is where its peer is, and they are spread over so many processes. */
    private void awaitTogetherOn(int processes) {
        Map<String, String> apart = new HashMap<>();
        Set<String> used = new HashSet<>();
        do {
            apart.clear();
            used.clear();
            for (int n = 0; n < PEERS; n++) {
                ActorSystem<?> asked = systems.get(n % systems.size());
                ChannelRef ref = ChannelRef.with(peer(n).toArray(), Hashes.sha256(new byte[] {(byte) n}));
                String peer = where(asked, PEER, peer(n).toHex());
                String channel = where(asked, CHANNEL, ref.toHex());
                used.add(peer);
                if (!peer.equals(channel)) {
                    apart.put(peer, channel);
                }
            }
        } while (!apart.isEmpty() || used.size() != processes);
    }

    /** A move that a process's end cuts short leaves a peer and its channels apart for as long as that is missed. */
    private void awaitNothingLeftToMove() throws Exception {
        List<String> all = systems.stream().map(one -> Cluster.get(one).selfMember().address().toString()).toList();
        TestClusters.await(() -> {
            Map<Integer, String> hosts = new HashMap<>();
            IntStream.range(0, PEERS).mapToObj(n -> peer(n).toHex()).forEach(id -> hosts.put(
                    Integer.valueOf(new PlacedById<Where>(SHARDS).shardId(id)), where(systems.getFirst(), PEER, id)));
            return new Placement(all, List.of(hosts)).moves().isEmpty();
        });
    }

    @Tag("proof")
    @Test
    void aProcessIsMissedUntilAnotherHasSettled() throws Exception {
        Settled settled = Settled.in(start());
        start();
        TestClusters.await(() -> settled.addresses().size() == 2);
        assertThat(settled.missesOne()).isFalse();

        ActorSystem<Void> second = systems.getLast();
        Cluster.get(second).manager().tell(Leave.create(Cluster.get(second).selfMember().address()));
        TestClusters.await(settled::missesOne);
        start();
        TestClusters.await(() -> settled.addresses().size() == 2);

        assertThat(settled.missesOne()).isFalse();
    }

    /** Nobody would answer there, and peers would be cut off until Akka gives up after a minute. */
    @Test
    void nothingIsMovedAwayFromAProcessThatIsGone() {
        ActorSystem<Void> system = start();
        awaitTogetherOn(1);
        akka.actor.ActorRef here = region(system, "akka://placement");
        akka.actor.ActorRef gone = region(system, "akka://placement@127.0.0.1:1");
        PlacementStrategy strategy = new PlacementStrategy(system, "peer", new Moves(), () ->
                Set.of(Cluster.get(system).selfMember().address(), gone.path().address()), () -> false);
        assertThat(moves(strategy, Map.of(here, shards(), gone, shards("1", "2", "3")))).isEmpty();
    }

    /** What it has handed over would be moved once more, and its peers be cut off again. */
    @Test
    void nothingMovesWhileAProcessStartsOrHandsOverWhatItHas() {
        List<TestMember> members = TestMember.start(2);
        try {
            ActorSystem<Void> system = members.getFirst().system();
            akka.actor.ActorRef here = region(system, "akka://hub");
            akka.actor.ActorRef other = region(system,
                    Cluster.get(members.getLast().system()).selfMember().address().toString());
            Set<Address> settled = new HashSet<>(Set.of(Cluster.get(system).selfMember().address()));
            AtomicBoolean missed = new AtomicBoolean();
            PlacementStrategy strategy =
                    new PlacementStrategy(system, "peer", inQuickRounds(), () -> settled, missed::get);
            var joined = Map.of(here, shardsBelow(64), other, shards());
            assertThat(moves(strategy, joined)).as("to one that still starts").isEmpty();
            assertThat(allocated(strategy, joined)).as("nor does it get what is nowhere").containsOnly(here);
            settled.add(other.path().address());
            assertThat(moves(strategy, joined)).as("to one that has none yet").hasSize(Moves.FIRST);
            assertThat(moves(strategy, Map.of(here, shardsBelow(63), other, shards("63")))).hasSize(Moves.AT_ONCE);
            assertThat(allocated(strategy, joined)).containsOnly(here, other);
            settled.add(region(system, "akka://hub@127.0.0.1:1").path().address());
            assertThat(moves(strategy, joined)).as("while a third one stops").isEmpty();
            settled.removeIf(address -> address.getPort().orElse(0) == 1);
            missed.set(true);
            assertThat(moves(strategy, joined)).as("while it may come back").isEmpty();
            missed.set(false);
            settled.clear();
            assertThat(allocated(strategy, joined)).as("all start").containsOnly(here, other);
            settled.addAll(Set.of(Cluster.get(system).selfMember().address(), other.path().address()));
            assertThat(allocate(strategy, Map.of(here, shards()))).as("the other one takes none").isEqualTo(here);
            assertThat(moves(strategy, joined)).isEmpty();
            allocate(strategy, joined);
            assertThat(moves(strategy, joined)).as("to one that takes some").isNotEmpty();
        } finally {
            members.forEach(TestMember::close);
        }
    }

    /** Its bitcoind is stuck. It got all while the other one was started again. */
    @Test
    void whatAProcessHasThatNeverSettlesMovesToOneThatHas() {
        List<TestMember> members = TestMember.start(2);
        try {
            ActorSystem<Void> system = members.getFirst().system();
            Address hearing = Cluster.get(members.getLast().system()).selfMember().address();
            akka.actor.ActorRef deaf = region(system, "akka://hub");
            akka.actor.ActorRef other = region(system, hearing.toString());
            Set<Address> settled = new HashSet<>();
            AtomicLong now = new AtomicLong();
            PlacementStrategy strategy =
                    new PlacementStrategy(system, "peer", new Moves(now::get), () -> settled, () -> false);
            var inherited = Map.of(deaf, shardsBelow(64), other, shards());
            assertThat(moves(strategy, inherited)).isEmpty();
            now.addAndGet(PlacementStrategy.SETTLES_WITHIN.toNanos());
            settled.add(hearing);
            assertThat(moves(strategy, inherited)).as("it may be about to settle too").isEmpty();
            now.addAndGet(PlacementStrategy.SETTLES_WITHIN.toNanos());
            for (String shard : IntStream.range(0, 64).mapToObj(String::valueOf).toList()) {
                assertThat(moves(strategy, Map.of(deaf, shards(shard), other, shards()))).containsExactly(shard);
                now.addAndGet(Moves.ROUND.toNanos());
            }
            assertThat(allocated(strategy, inherited)).containsOnly(other);
            assertThat(moves(strategy, Map.of(deaf, shards(), other, shardsBelow(64)))).isEmpty();
        } finally {
            members.forEach(TestMember::close);
        }
    }

    private static akka.actor.ActorRef allocate(PlacementStrategy strategy,
            Map<akka.actor.ActorRef, IndexedSeq<String>> current) {
        return strategy.allocateShard(current.keySet().iterator().next(), "1", current).value().get().get();
    }

    /** Where shards go when none is anywhere. */
    private static Set<akka.actor.ActorRef> allocated(PlacementStrategy strategy,
            Map<akka.actor.ActorRef, IndexedSeq<String>> current) {
        var empty = current.keySet().stream().collect(Collectors.toMap(region -> region, _ -> shards()));
        return IntStream.range(0, 64).mapToObj(shard -> strategy.allocateShard(current.keySet().iterator().next(),
                String.valueOf(shard), empty).value().get().get()).collect(Collectors.toSet());
    }

    private static akka.actor.ActorRef region(ActorSystem<?> system, String address) {
        return ((ExtendedActorSystem) Adapter.toClassic(system)).provider()
                .resolveActorRef(address + "/system/sharding/peer");
    }

    private static Set<String> moves(PlacementStrategy strategy,
            Map<akka.actor.ActorRef, IndexedSeq<String>> current) {
        return strategy.rebalance(current, Set.of()).value().get().get();
    }

    private static IndexedSeq<String> shardsBelow(int end) {
        return shards(IntStream.range(0, end).mapToObj(String::valueOf).toArray(String[]::new));
    }

    private static IndexedSeq<String> shards(String... ids) {
        return CollectionConverters.asScala(List.of(ids)).toIndexedSeq();
    }

    @Tag("proof")
    @Test
    void aChannelLivesWhereItsPeerLivesWhoeverComesAndGoes() throws Exception {
        start();
        awaitTogetherOn(1);
        start();
        start();
        awaitNothingLeftToMove();
        awaitTogetherOn(3);
        ActorSystem<Void> killed = systems.removeLast();
        killed.terminate();
        awaitTogetherOn(2);
        killed.getWhenTerminated().toCompletableFuture().join();
    }
}
