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
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A peer fails a channel and stays connected. Its error is lost on the way to the process that hosts it. A channel
 * that does not hear of it signs the next HTLCs, and only the chain ends those.
 */
class LostErrorTest extends PeerFixture {
    private final FakeSocket socket = new FakeSocket(PEER, new LinkedBlockingQueue<>(), () -> 0);
    private final CompletableFuture<PeerCommand> lost = new CompletableFuture<>();
    private ActorRef<ConnectionCommand> elsewhere;

    @BeforeEach
    void reestablished() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Registered.class, SOON);
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            if (!(message instanceof PeerCommand.Failed && lost.complete(message))) {
                peer.tell(message);
            }
            return Behaviors.same();
        })));
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, UNKNOWN,
                kit.<GossipCommand>createTestProbe().ref(), Duration.ofHours(1), new Connections(anybody -> true),
                (node, introduce) -> {
                    introduce.run();
                    return () -> { };
                });
        elsewhere = kit.spawn(ConnectionActor.create(socket, services, new Entities(sharding)));
        say(new Init(InitMessages.OURS, List.of(UNKNOWN), TlvStream.EMPTY));
        say(new ChannelReestablish(CHANNEL_ID, 3, 2, UNKNOWN, PEER, TlvStream.EMPTY));
        channel.fishForMessage(SOON, told -> told instanceof ChannelCommand.FromPeer
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }

    @Test
    void itIsRepeatedWhenTheyCompare() {
        say(ErrorMessage.of(CHANNEL_ID, "I have closed this channel"));
        elsewhere.tell(new ConnectionCommand.TakeStock());

        assertThat(channel.fishForMessage(SOON, told -> told instanceof ChannelCommand.LastError
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore()))
                .contains(new ChannelCommand.LastError(elsewhere, CHANNEL_ID, "I have closed this channel"));
    }

    private void say(Message message) {
        elsewhere.tell(new ConnectionCommand.Received(message, 0));
    }
}
