package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.typed.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.collection.immutable.IndexedSeq;
import scala.jdk.javaapi.CollectionConverters;

/** Shards move to a second process when a third one joins. Each move ends the connections of the shard's peers. */
@Timeout(120)
class JoinedDuringARoundTest {
    private static final int SHARDS = 64;
    private static final Duration ASKED_EVERY = Duration.ofMillis(200);
    private static final Duration STARTING = Duration.ofSeconds(16);

    private final List<TestMember> members = TestMember.start(3);
    private final ActorSystem<Void> system = members.getFirst().system();
    private final ActorRef first = region("akka://hub");
    private final ActorRef second = region(address(1).toString());
    private final ActorRef starting = region(address(2).toString());
    private long nanos;
    private final PlacementStrategy strategy = new PlacementStrategy(system, SHARDS, new Moves(() -> nanos),
            () -> Set.of(address(0), address(1)), () -> false);

    @AfterEach
    void stop() {
        members.forEach(TestMember::close);
    }

    @Test
    void aShardThatHasMovedStaysWhileTheNextProcessStarts() {
        String shard = ofTheSecondUntilThereAreThree();
        assertThat(moves(Map.of(first, shards(shard), second, shards()), Set.of())).containsExactly(shard);
        assertThat(host(shard, Map.of(first, shards(), second, shards()))).isEqualTo(second);

        var joined = Map.of(first, shards(), second, shards(shard), starting, shards());
        var nowhere = Map.of(first, shards(), second, shards(), starting, shards());
        int inVain = 0;
        while (nanos < STARTING.toNanos()) {
            if (moves(joined, Set.of()).contains(shard)) {
                moves(joined, Set.of(shard)); // its channels take a moment to end
                assertThat(host(shard, nowhere)).isEqualTo(second);
                inVain++;
            }
        }

        assertThat(inVain).as("how often it was stopped, and started again where it was").isZero();
    }

    /** Of its 32 it keeps 22 at most. */
    private String ofTheSecondUntilThereAreThree() {
        List<String> all = IntStream.range(0, 3).mapToObj(member -> address(member).toString()).toList();
        Placement two = Placement.of(all.subList(0, 2), SHARDS);
        Placement three = Placement.of(all, SHARDS);
        return IntStream.range(0, SHARDS)
                .filter(shard -> two.host(shard).equals(all.get(1)) && !three.host(shard).equals(all.get(1)))
                .mapToObj(String::valueOf).findFirst().orElseThrow();
    }

    private Set<String> moves(Map<ActorRef, IndexedSeq<String>> current, Set<String> inProgress) {
        nanos += ASKED_EVERY.toNanos();
        return strategy.rebalance(current, inProgress).value().get().get();
    }

    private ActorRef host(String shard, Map<ActorRef, IndexedSeq<String>> current) {
        return strategy.allocateShard(first, shard, current).value().get().get();
    }

    private Address address(int member) {
        return Cluster.get(members.get(member).system()).selfMember().address();
    }

    private ActorRef region(String address) {
        return ((ExtendedActorSystem) Adapter.toClassic(system)).provider()
                .resolveActorRef(address + "/system/sharding/peer");
    }

    private static IndexedSeq<String> shards(String... ids) {
        return CollectionConverters.asScala(List.of(ids)).toIndexedSeq();
    }
}
