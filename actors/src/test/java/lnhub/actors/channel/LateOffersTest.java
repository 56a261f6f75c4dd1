package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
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
        connect(channel, connection);
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1, new ChannelReestablish(
                TestStates.params(1).channelId(), 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        return connection;
    }

    private long nowMs() {
        return System.currentTimeMillis() + later.toMillis();
    }

    private void offer(long attempt) {
        offer(attempt, 0);
    }

    private void offer(long attempt, long sentMs) {
        channel.tell(new ChannelCommand.Tell(new Command.OfferHtlc(new Offer(new Origin.Local(HASH, attempt), sentMs,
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

    private void refuseAndForgetTheFirst() {
        channel = recovered(TestStates.normalEvents(1));
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        channel.tell(new ChannelCommand.PeerDisconnected(connect().ref()));
        offer(1);
        // The payment has heard the refusal, which the channel forgets with its next event.
        channel.tell(new ChannelCommand.Tell(new Command.SettleAcked(new Origin.Local(HASH, 1))));
    }

    @Test
    void anAttemptThatIsOverBecomesNoHtlc() {
        refuseAndForgetTheFirst();
        TestProbe<ConnectionCommand> connection = connect();
        offer(2);
        offer(1);
        assertThat(addedMsat(connection)).containsExactly(2_000_000L);
    }

    @Test
    void norDoesItWhenTheChannelHasMovedToo() {
        long sentMs = nowMs();
        refuseAndForgetTheFirst();
        assertThat(addedMsat(connect())).isEmpty();
        kit.stop(channel);
        later = Duration.ofSeconds(1);
        channel = spawned(REF);
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        TestProbe<ConnectionCommand> connection = connect();
        assertThat(addedMsat(connection)).isEmpty();
        offer(2, nowMs());
        offer(1, sentMs);
        assertThat(addedMsat(connection)).containsExactly(2_000_000L);
    }

    /** A process whose messages lag stays a member until they are two minutes late, see Echoes. */
    @Test
    void norDoesItBehindALinkThatTrickles() {
        refuseAndForgetTheFirst();
        TestProbe<ConnectionCommand> connection = connect();
        assertThat(addedMsat(connection)).isEmpty();
        long sentMs = nowMs();
        later = Duration.ofSeconds(90);
        offer(2, nowMs());
        offer(1, sentMs);
        assertThat(addedMsat(connection)).containsExactly(2_000_000L);
    }
}
