package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A channel that has hung up hears nothing more over that connection. Between processes its order may get lost. */
@Timeout(60)
class LostHangUpTest extends ChannelEntityFixture {

    @Test
    void theNextCountEndsTheConnection() {
        ActorRef<ChannelCommand> channel = openBesideASilentChain();
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        connect(channel, connection);
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1, new ChannelReestablish(
                TestStates.params(1).channelId(), 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        channel.tell(new ChannelCommand.Tell(new Command.PeerError("internal error")));
        connection.fishForMessage(SOON, lost -> lost instanceof ConnectionCommand.Close ? FishingOutcomes.complete()
                : FishingOutcomes.continueAndIgnore());

        channel.tell(new ChannelCommand.Count(connection.ref(), 1));

        assertThat(connection.receiveMessage(SOON)).as("the answer of a channel that has hung up")
                .isInstanceOf(ConnectionCommand.Close.class);
    }
}
