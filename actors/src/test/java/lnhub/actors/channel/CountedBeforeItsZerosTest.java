package lnhub.actors.channel;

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

/** A channel that has woken up is counted before its slow peer has said anything. Zeros then go ahead of that count. */
@Timeout(120)
class CountedBeforeItsZerosTest extends ChannelEntityFixture {

    @Test
    void nothingCountsAsLost() {
        ActorRef<ChannelCommand> channel = openBesideASilentChain();
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        channel.tell(new ChannelCommand.PeerConnected(connection.ref(),
                new Command.PeerFeatures(true, true, true, true)));

        channel.tell(new ChannelCommand.Count(connection.ref(), 0));
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1, new ChannelReestablish(
                TestStates.params(1).channelId(), 0, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        channel.tell(new ChannelCommand.Count(connection.ref(), 1));

        connection.fishForMessage(SOON, told -> switch (told) {
            case ConnectionCommand.Close close -> FishingOutcomes.fail(close.why());
            case ConnectionCommand.Counted counted when counted.consumed() == 1 -> FishingOutcomes.complete();
            default -> FishingOutcomes.continueAndIgnore();
        });
    }
}
