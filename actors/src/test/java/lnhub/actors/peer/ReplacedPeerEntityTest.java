package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/**
 * A process that is cut off from the others and from the database takes connections for a minute more, one that was
 * frozen for some seconds. Its peers' entities live elsewhere by then, and a peer may have opened a channel there: an
 * error for that channel makes it close on chain.
 */
class ReplacedPeerEntityTest extends PeerFixture {

    private void assertNotCalledUnknown(ChannelMessage first) {
        awaitChannels(0);
        ActorRef<PeerCommand> successor = spawn();
        successor.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Registered.class, SOON);

        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        peer.tell(new PeerCommand.Unrouted(connection.ref(), first));
        assertThat(connection.receiveMessage(SOON)).isInstanceOf(ConnectionCommand.Close.class);
    }

    @Test
    void aChannelThatWasOpenedWithItsSuccessorIsNotCalledUnknown() {
        assertNotCalledUnknown(new ChannelReestablish(CHANNEL_ID, 1, 0, Bytes32.ZEROES, PEER, TlvStream.EMPTY));
    }

    @Test
    void norWhenThePeerBeginsWithChannelReady() {
        assertNotCalledUnknown(new ChannelReady(CHANNEL_ID, PEER, TlvStream.EMPTY));
    }
}
