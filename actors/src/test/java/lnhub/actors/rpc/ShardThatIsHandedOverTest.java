package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.sharding.ShardCoordinator.AbstractShardAllocationStrategy;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.dispatch.Futures;
import akka.pattern.Patterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import lnhub.actors.cluster.Settled;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.Entities;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.peer.Connections;
import lnhub.actors.services.ApiServices;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;

/** A shard does not say what it has while its entities end. What is shown then is right, or said to be unknown. */
@Tag("proof")
@Timeout(120)
class ShardThatIsHandedOverTest {
    private static final int SHARDS = 64;
    private static final Duration SOON = Duration.ofSeconds(30);

    private final List<ActorSystem<Void>> systems = new ArrayList<>();
    private ActorSystem<Void> oldest;
    private ActorSystem<Void> host;
    private TestProbe<String> heard;
    private volatile Set<String> leaving = Set.of();

    /** A shard lives where it was first asked for, until the test lets it go. */
    private final class WhereAsked extends AbstractShardAllocationStrategy {
        @Override
        public Future<ActorRef> allocateShard(ActorRef asker, String shard, Map<ActorRef, IndexedSeq<String>> all) {
            return Futures.successful(asker);
        }

        @Override
        public Future<Set<String>> rebalance(Map<ActorRef, IndexedSeq<String>> all, Set<String> underWay) {
            return Futures.successful(underWay.isEmpty() ? leaving : Set.of());
        }
    }

    @BeforeEach
    void twoProcesses() {
        oldest = process();
        host = process();
        heard = TestProbe.create(host);
        heard.awaitAssert(SOON, () -> assertThat(Cluster.get(oldest).state().members().size()).isEqualTo(2));
        List.of(Entities.CHANNEL, Entities.PEER).forEach(this::awaitRegions);
    }

    /** Each registers with its coordinator some time after it has joined, and is not asked before. */
    private void awaitRegions(EntityTypeKey<?> kind) {
        ActorRef region = akka.cluster.sharding.ClusterSharding.get(oldest).shardRegion(kind.name());
        heard.awaitAssert(SOON, () -> assertThat(((ShardRegion.CurrentRegions) Patterns.ask(region,
                ShardRegion.getCurrentRegionsInstance(), Duration.ofSeconds(3)).toCompletableFuture().join())
                .getRegions()).hasSize(2));
    }

    @AfterEach
    void terminate() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
    }

    private ActorSystem<Void> process() {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "hub", ActorSystemSetup.create(
                BootstrapSetup.create(TestClusters.config("""
                        akka.coordinated-shutdown.run-by-actor-system-terminate = off
                        akka.cluster.sharding.handoff-timeout = 60 s
                        """)), AkkaKryoSerializer.setup(NodeRegistry.create())));
        systems.add(system);
        CompletableFuture<Void> up = new CompletableFuture<>();
        Cluster.get(system).registerOnMemberUp(() -> up.complete(null));
        Cluster.get(system).join(Cluster.get(systems.getFirst()).selfAddress());
        up.join();
        for (EntityTypeKey<?> kind : List.of(Entities.CHANNEL, Entities.PEER)) {
            ClusterSharding.get(system).init(Entity.of(key(kind), _ -> Behaviors.receiveMessage(word -> {
                heard.ref().tell(word);
                return Behaviors.<String>same();
            })).withStopMessage("end").withAllocationStrategy(new WhereAsked()));
        }
        return system;
    }

    private static EntityTypeKey<String> key(EntityTypeKey<?> kind) {
        return EntityTypeKey.create(String.class, kind.name());
    }

    /** An entity at {@link #host}: of two shards there one has to move. @return the shard */
    private String start(EntityTypeKey<?> kind, String id) {
        ClusterSharding.get(host).entityRefFor(key(kind), id).tell("begin");
        heard.expectMessage(SOON, "begin");
        return Integer.toString(id.hashCode() % SHARDS);
    }

    private void handOver(String shard) {
        leaving = Set.of(shard);
        heard.expectMessage(SOON, "end");
    }

    /** Two timeouts race, so it is asked at many moments. @return the different things that were said of the host */
    private List<Integer> shown(Function<NodeMember.Hosted, Integer> figure) {
        AllMembers alone = AllMembers.alone(new NodeChannels(new RelayPolicy(1_000, 100, 80, 1, Long.MAX_VALUE)),
                new Connections(_ -> true));
        MemberQueries queries = new MemberQueries(new ApiServices(oldest, null, null, new ApiServices.Channels(null,
                alone, null, null, null, null, null, null, null), null, null, null, null, false, null, null, null,
                null));
        List<CompletableFuture<List<NodeMember>>> answers = IntStream.range(0, 200).mapToObj(i -> CompletableFuture
                .supplyAsync(queries::list, CompletableFuture.delayedExecutor(7L * i, TimeUnit.MILLISECONDS))
                .thenCompose(answer -> answer)).toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).filter(member -> !member.answers())
                .map(NodeMember::hosted).flatMap(Optional::stream).map(figure).distinct().toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noChannelIsLeftOutOfTheCount(boolean handedOver) {
        start(Entities.CHANNEL, "1");
        String shard = start(Entities.CHANNEL, "2");
        if (handedOver) {
            handOver(shard);
        }
        List<Integer> channels = shown(NodeMember.Hosted::channels);
        assertThat(channels).as("channels shown").isSubsetOf(2);
        assertThat(handedOver || !channels.isEmpty()).as("known while all answer").isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itIsNotSaidThatNothingMovesWhilePeersDo(boolean handedOver) {
        start(Entities.CHANNEL, "1");
        String shard = start(Entities.PEER, "2");
        if (handedOver) {
            handOver(shard);
        }
        List<Integer> moving = shown(NodeMember.Hosted::moving);
        assertThat(moving).as("shards shown as moving").isSubsetOf(1);
        assertThat(handedOver || !moving.isEmpty()).as("known while all answer").isTrue();
    }

    /** One whose bitcoind is behind stays so for hours. It gets no shard, and loses all that it has. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingBelongsToAProcessThatDoesNotSettle(boolean hostSettles) {
        start(Entities.CHANNEL, "1");
        start(Entities.CHANNEL, "2");
        Settled.in(hostSettles ? host : oldest).after(Duration.ZERO, () -> true);
        heard.awaitAssert(SOON, () -> assertThat(Settled.in(oldest).addresses()).hasSize(1));
        assertThat(shown(NodeMember.Hosted::moving)).containsExactly(hostSettles ? 0 : 2);
    }
}
