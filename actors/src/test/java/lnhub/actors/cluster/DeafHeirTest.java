package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.typed.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.collection.immutable.IndexedSeq;
import scala.jdk.javaapi.CollectionConverters;

/** One whose bitcoind is stuck has joined, and never settles. It got all while the other one was started again. */
@Timeout(300)
class DeafHeirTest {
    private static final int SHARDS = 64;

    @Test
    @Tag("found")
    void whatItHasMovesToOneThatHasSettled() {
        List<TestMember> members = TestMember.start(2);
        try {
            ActorSystem<Void> deaf = members.getFirst().system();
            Address hearing = Cluster.get(members.getLast().system()).selfMember().address();
            PlacementStrategy strategy =
                    new PlacementStrategy(deaf, SHARDS, new Moves(), () -> Set.of(hearing), () -> false);
            Map<ActorRef, IndexedSeq<String>> hosted = Map.of(region(deaf, "akka://hub"), shardsBelow(SHARDS),
                    region(deaf, hearing.toString()), shardsBelow(0));

            Set<String> moving = strategy.rebalance(hosted, Set.of()).value().get().get();

            assertThat(moving).isNotEmpty();
        } finally {
            members.forEach(TestMember::close);
        }
    }

    private static ActorRef region(ActorSystem<?> system, String address) {
        return ((ExtendedActorSystem) Adapter.toClassic(system)).provider()
                .resolveActorRef(address + "/system/sharding/peer");
    }

    private static IndexedSeq<String> shardsBelow(int end) {
        List<String> ids = IntStream.range(0, end).mapToObj(String::valueOf).toList();
        return CollectionConverters.asScala(ids).toIndexedSeq();
    }
}
