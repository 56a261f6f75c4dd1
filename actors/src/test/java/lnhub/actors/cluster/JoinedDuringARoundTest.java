package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.typed.Cluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.collection.immutable.IndexedSeq;
import scala.jdk.javaapi.CollectionConverters;

/** Shards move to a second process when a third one joins. Each move ends the connections of the shard's peers. */
@Tag("ci")
@Timeout(120)
class JoinedDuringARoundTest {
    private static final Duration ASKED_EVERY = Duration.ofMillis(200);
    private static final Duration STARTING = Duration.ofSeconds(16);

    private final List<TestMember> members = TestMember.start(3);
    private final ActorSystem<Void> system = members.getFirst().system();
    private final ActorRef first = region("akka://hub");
    private final ActorRef second = region(address(1).toString());
    private final ActorRef starting = region(address(2).toString());
    private long nanos;
    private final PlacementStrategy strategy = new PlacementStrategy(system, "peer", new Moves(() -> nanos),
            () -> Set.of(address(0), address(1)), () -> false);

    @AfterEach
    void stop() {
        members.forEach(TestMember::close);
    }

    @Test
    void aShardThatHasMovedStaysWhileTheNextProcessStarts() {
        String shard = moves(Map.of(first, shards("1", "2"), second, shards()), Set.of()).iterator().next();
        assertThat(host(shard, Map.of(first, shards("3"), second, shards()))).isEqualTo(second);

        String staying = thatStaysRatherThan(shard);
        var joined = Map.of(first, shards("3"), second, shards(shard, staying), starting, shards());
        var nowhere = Map.of(first, shards("3"), second, shards(staying), starting, shards());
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

    /** The record of a move may take the coordinator longer than a round. */
    @Test
    void noMoreIsSentAfterAShardThatHasNotArrivedYet() {
        Set<String> left = new HashSet<>(Set.of("1", "2", "3"));
        left.removeAll(moves(Map.of(first, shards("1", "2", "3"), second, shards()), Set.of()));
        nanos += Moves.ROUND.toNanos();

        var underWay = Map.of(first, shards(left.toArray(String[]::new)), second, shards());
        assertThat(moves(underWay, Set.of())).isEmpty();

        nanos += PlacementStrategy.ARRIVES_WITHIN.toNanos();
        moves(underWay, Set.of());
        nanos += Moves.HANDED_OVER_WITHIN.toNanos();
        assertThat(moves(underWay, Set.of())).as("unless it never does").hasSize(1);
    }

    @Test
    void aShardThatIsBeingHandedOverCountsWhereItGoes() {
        var uneven = Map.of(first, shards("1", "2", "3", "4", "5"), second, shards("6"));
        assertThat(moves(uneven, Set.of())).hasSize(2);

        assertThat(host("8", Map.of(first, uneven.get(first), second, shards("6", "7")))).isEqualTo(first);
    }

    /** With the second process, once the third has settled. */
    private String thatStaysRatherThan(String shard) {
        int goes = Integer.parseInt(shard);
        String host = address(1).toString();
        return IntStream.iterate(4, n -> n + 1).filter(other -> new Placement(List.of(host, address(2).toString()),
                List.of(Map.of(goes, host, other, host))).moves().containsKey(goes))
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
