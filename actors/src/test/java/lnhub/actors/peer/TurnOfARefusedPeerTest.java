package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/** Who leaves our last words unread keeps his socket for five seconds. Channels that wake up wait for his turn. */
class TurnOfARefusedPeerTest extends PeerFixture {
    /** Far more than his entity lets in while this test waits. */
    private static final int CONNECTIONS = 300;

    private final Set<Object> turns = ConcurrentHashMap.newKeySet();
    private final Queue<Object> sockets = new ConcurrentLinkedQueue<>();

    @Test
    void itIsOverThoughHisSocketIsNotClosedYet() {
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            peer.tell(message);
            return Behaviors.same();
        })));
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, Bytes32.ZEROES,
                kit.system().ignoreRef(), Duration.ofHours(1), new Connections(nobody -> false), (who, introduce) -> {
                    Object turn = new Object();
                    turns.add(turn);
                    introduce.run();
                    return () -> turns.remove(turn);
                });
        for (int i = 0; i < CONNECTIONS; i++) {
            ActorRef<ConnectionCommand> next = kit.spawn(
                    ConnectionActor.create(new FakeSocket(PEER, sockets, () -> 0), services, new Entities(sharding)));
            next.tell(new ConnectionCommand.Received(new Init(InitMessages.OURS, List.of(), TlvStream.EMPTY), 0));
        }

        connection.awaitAssert(SOON, () -> assertThat(sockets.contains("closed: it connects too often")).isTrue());
        connection.awaitAssert(Duration.ofSeconds(15), () -> assertThat(turns.size()).as("turns he holds").isZero());
    }
}
