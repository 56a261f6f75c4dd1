package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A peer says its numbers and an error while the connection waits for its turn. Whether the error is believed, and
 * whether our commitment may be published for it, depends on the numbers: the channel must hear them first.
 */
class ErrorBehindNumbersTest extends PeerFixture {
    private final CompletableFuture<Runnable> turn = new CompletableFuture<>();
    private ActorRef<ConnectionCommand> waiting;

    @BeforeEach
    void sayBoth() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Registered.class, SOON);
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            peer.tell(message);
            return Behaviors.same();
        })));
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, UNKNOWN,
                kit.<GossipCommand>createTestProbe().ref(), Duration.ofHours(1), new Connections(anybody -> true),
                (node, introduce) -> {
                    turn.complete(introduce);
                    return () -> { };
                });
        waiting = kit.spawn(ConnectionActor.create(new FakeSocket(PEER, new LinkedBlockingQueue<>(), () -> 0),
                services, new Entities(sharding)));
        List.<Message>of(new Init(InitMessages.OURS, List.of(UNKNOWN), TlvStream.EMPTY),
                new ChannelReestablish(CHANNEL_ID, 3, 2, UNKNOWN, PEER, TlvStream.EMPTY),
                new ErrorMessage(CHANNEL_ID, Bytes.EMPTY))
                .forEach(said -> waiting.tell(new ConnectionCommand.Received(said, 0)));
    }

    @Test
    void theErrorWaitsWithThem() {
        turn.join().run();
        assertThat(firstHeard()).isInstanceOf(ChannelCommand.FromPeer.class);
        assertThat(firstHeard()).isInstanceOf(ChannelCommand.Tell.class);
    }

    @Test
    void alsoWhereThePeerHangsUpBehindIt() {
        waiting.tell(new ConnectionCommand.Closed("the peer has hung up"));
        assertThat(firstHeard()).isInstanceOf(ChannelCommand.FromPeer.class);
        assertThat(firstHeard()).isInstanceOf(ChannelCommand.Tell.class);
    }

    private ChannelCommand firstHeard() {
        return channel.fishForMessage(SOON, told -> told instanceof ChannelCommand.PeerConnected
                ? FishingOutcomes.continueAndIgnore() : FishingOutcomes.complete()).getFirst();
    }
}
