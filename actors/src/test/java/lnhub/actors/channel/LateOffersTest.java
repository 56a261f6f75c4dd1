package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.List;
import lnhub.actors.api.TestStates;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A payment that has moved repeats its offers from another process. What it had sent from the one before takes another
 * way, and may come when the attempt is over and another one has paid.
 */
@Timeout(60)
class LateOffersTest extends ChannelEntityFixture {
    private static final Bytes32 HASH = TestStates.bytes32(9);

    private ActorRef<ChannelCommand> channel;

    private TestProbe<ConnectionCommand> connect() {
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        channel.tell(new ChannelCommand.PeerConnected(connection.ref(),
                new Command.PeerFeatures(true, true, true, true)));
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1, new ChannelReestablish(
                TestStates.params(1).channelId(), 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        return connection;
    }

    private void offer(long attempt) {
        channel.tell(new ChannelCommand.Tell(new Command.OfferHtlc(new Offer(new Origin.Local(HASH, attempt), 0,
                attempt * 1_000_000, HASH, 700, Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE])))));
    }

    private List<Long> addedMsat(TestProbe<ConnectionCommand> connection) {
        channel.tell(new ChannelCommand.Count(connection.ref(), 1));
        return connection.fishForMessage(SOON, message -> message instanceof ConnectionCommand.Counted
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndCollect()).stream()
                .<Long>mapMulti((message, amounts) -> {
                    if (message instanceof ConnectionCommand.FromChannel from
                            && from.message() instanceof UpdateAddHtlc add) {
                        amounts.accept(add.amountMsat());
                    }
                }).toList();
    }

    @Test
    void anAttemptThatIsOverBecomesNoHtlc() {
        channel = recovered(TestStates.normalEvents(1));
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        channel.tell(new ChannelCommand.PeerDisconnected(connect().ref()));
        offer(1);
        // The payment has heard the refusal, which the channel forgets with its next event.
        channel.tell(new ChannelCommand.Tell(new Command.SettleAcked(new Origin.Local(HASH, 1))));
        TestProbe<ConnectionCommand> connection = connect();
        offer(2);
        offer(1);
        assertThat(addedMsat(connection)).containsExactly(2_000_000L);
    }
}
