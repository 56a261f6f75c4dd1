package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A channel asks a new connection again whether the peer is there. Where the answer was only late, two come. */
@Timeout(60)
class SecondAnswerTest extends ChannelEntityFixture {
    @Test
    void thePeerKeepsItsTimeToObjectToALowerFeeRate() {
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        ActorRef<ChannelCommand> channel = proposingALowerRate(connection);

        channel.tell(new ChannelCommand.PeerIsThere(connection.ref()));

        channel.tell(new ChannelCommand.Count(connection.ref(), 1));
        assertThat(saidUntilCounted(connection)).anyMatch(UpdateFee.class::isInstance)
                .noneMatch(CommitmentSigned.class::isInstance);
    }

    /** Nothing with a number follows update_fee before the signature, which can never be taken back. */
    @Test
    void theConnectionCanTellThatALowerRateWasLostBeforeItAsksThePeer() {
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        ActorRef<ChannelCommand> channel = proposingALowerRate(connection);
        var rate = (ConnectionCommand.FromChannel) connection.fishForMessage(SOON, told ->
                told instanceof ConnectionCommand.FromChannel from && from.message() instanceof UpdateFee
                        ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore()).getLast();

        later = Duration.ofSeconds(5);
        channel.tell(new ChannelCommand.Tell(new Command.Sign()));

        connection.expectMessage(SOON, new ConnectionCommand.Counted(REF, rate.number(), 1));
        connection.expectMessage(SOON, new ConnectionCommand.AskPeer(channel));
    }

    private ActorRef<ChannelCommand> proposingALowerRate(TestProbe<ConnectionCommand> connection) {
        ActorRef<ChannelCommand> channel = recovered(TestStates.normalEvents(1));
        connect(channel, connection);
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1, new ChannelReestablish(
                TestStates.params(1).channelId(), 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        channel.tell(new ChannelCommand.Tell(new Command.ChangeFeerate(FEERATE_PER_KW / 2)));
        return channel;
    }

    private static List<Message> saidUntilCounted(TestProbe<ConnectionCommand> connection) {
        List<Message> said = new ArrayList<>();
        ConnectionCommand next = connection.receiveMessage(SOON);
        while (!(next instanceof ConnectionCommand.Counted)) {
            if (next instanceof ConnectionCommand.FromChannel from) {
                said.add(from.message());
            }
            next = connection.receiveMessage(SOON);
        }
        return said;
    }
}
