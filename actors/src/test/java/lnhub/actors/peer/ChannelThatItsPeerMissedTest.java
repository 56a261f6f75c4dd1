package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A process has ended right after funding_signed, and the peer's entity that goes on lacks the channel. */
@Tag("ci")
class ChannelThatItsPeerMissedTest extends PeerFixture {

    /** Its funding has confirmed while the node was off: lnd begins with channel_ready then. */
    @Test
    void itIsWaitedForWhenThePeerBeginsWithChannelReady() {
        kit.stop(peer);
        awakeWithin = Duration.ofMinutes(1);
        allAwake = false;
        peer = spawn();
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        ChannelReady ready = new ChannelReady(CHANNEL_ID, PEER, TlvStream.EMPTY);

        peer.tell(new PeerCommand.Unrouted(connection.ref(), ready));

        connection.expectNoMessage(Duration.ofSeconds(2));
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.PeerConnected.class, SOON);
        assertThat(channel.expectMessageClass(ChannelCommand.FromPeer.class, SOON).message()).isEqualTo(ready);
    }

    /** It is the successor that is behind: else it ends each connection, which is the other channels' too. */
    @Test
    void whoFindsThatALateIncarnationHasRecordedItIsReadAnew() {
        passivated.expectMessage(SOON, peer); // it is read, and idle
        ActorRef<PeerCommand> late = spawn();
        late.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Registered.class, SOON);
        kit.stop(late);
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class, SOON);

        peer.tell(new PeerCommand.Unrouted(connection.ref(),
                new ChannelReestablish(CHANNEL_ID, 1, 0, Bytes32.ZEROES, PEER, TlvStream.EMPTY)));

        connection.expectMessageClass(ConnectionCommand.Close.class, SOON);
        passivated.fishForMessage(SOON,
                who -> who.equals(peer) ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }
}
