package lnhub.actors.peer;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A channel that its peer's entity knows wakes up without the connection, which has counted nothing for it. The peer
 * has said its numbers, and waits for ours.
 */
@Tag("proof")
class ChannelBesideItsConnectionTest extends PeerFixture {

    /** Without records it has left the connection. Then it is restored, or read with those of a late process. */
    @Test
    void oneThatHadLeftItHearsOfItAgain() {
        register();
        ActorRef<ConnectionCommand> over = peerSaysItsNumbers();
        hears(ChannelCommand.FromPeer.class::isInstance);
        over.tell(new ConnectionCommand.Leaves(CHANNEL));

        assertItHearsOfTheConnection();
    }

    /** What the entity has passed on waited behind a write that failed, or was lost between processes. */
    @Test
    void soDoesOneWhoseNumbersTheEntityHadKept() {
        kit.stop(peer);
        awakeWithin = Duration.ofMinutes(10);
        peer = spawn();
        peerSaysItsNumbers();
        connection.expectMessageClass(ConnectionCommand.Received.class, SOON);
        register();

        assertItHearsOfTheConnection();
    }

    /** Either will do: who is counted by a connection that it does not know ends that. */
    private void assertItHearsOfTheConnection() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        hears(told -> told instanceof ChannelCommand.PeerConnected || told instanceof ChannelCommand.Count);
    }

    private void register() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        hears(ChannelCommand.Registered.class::isInstance);
    }

    private void hears(Predicate<ChannelCommand> wanted) {
        channel.fishForMessage(SOON, told ->
                wanted.test(told) ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }

    /** Over a real connection. The probe for one is told what has gone to the entity for want of a route. */
    private ActorRef<ConnectionCommand> peerSaysItsNumbers() {
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            peer.tell(message);
            if (message instanceof PeerCommand.Unrouted unrouted) {
                connection.ref().tell(new ConnectionCommand.Received(unrouted.message(), 0));
            }
            return Behaviors.same();
        })));
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, UNKNOWN,
                kit.<GossipCommand>createTestProbe().ref(), Duration.ofHours(1), new Connections(anybody -> true),
                (node, introduce) -> {
                    introduce.run();
                    return () -> { };
                });
        ActorRef<ConnectionCommand> over = kit.spawn(ConnectionActor.create(
                new FakeSocket(PEER, new LinkedBlockingQueue<>(), () -> 0), services, new Entities(sharding)));
        over.tell(new ConnectionCommand.Received(new Init(InitMessages.OURS, List.of(UNKNOWN), TlvStream.EMPTY), 0));
        over.tell(new ConnectionCommand.Received(
                new ChannelReestablish(CHANNEL_ID, 1, 0, Bytes32.ZEROES, PEER, TlvStream.EMPTY), 0));
        return over;
    }
}
