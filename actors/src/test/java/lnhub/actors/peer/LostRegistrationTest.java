package lnhub.actors.peer;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.time.Duration;
import java.util.Optional;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new channel's word to its peer's entity is lost between processes. It repeats that only at its next look. */
@Tag("ci")
class LostRegistrationTest extends PeerFixture {

    /** @param millis that a channel may take to wake up: a stalled link is borne for longer */
    @ParameterizedTest
    @ValueSource(ints = {20_000, 300})
    void aPeerThatIsBackSoonerDoesNotHearThatItIsUnknown(int millis) {
        kit.stop(peer);
        awakeWithin = Duration.ofMillis(millis);
        peer = spawn();
        awaitChannels(0);
        later = Duration.ofMinutes(1);
        connected();
        TestProbe<Effect.Outcome> operator = kit.createTestProbe();
        peer.tell(new PeerCommand.Open(1_000_000, 0, true, true, Optional.empty(), operator.ref()));
        channel.expectMessageClass(ChannelCommand.PeerConnected.class, SOON);
        channel.expectMessageClass(ChannelCommand.Ask.class, SOON);
        TestProbe<ConnectionCommand> next = kit.createTestProbe();
        connected(next);
        next.expectMessageClass(ConnectionCommand.Attach.class, SOON);

        peer.tell(new PeerCommand.Unrouted(next.ref(),
                new ChannelReestablish(CHANNEL_ID, 1, 0, Bytes32.ZEROES, PEER, TlvStream.EMPTY)));

        next.expectNoMessage(Duration.ofSeconds(2));
        peer.tell(new PeerCommand.Register(ChannelRef.with(PEER.toArray(), random()), CHANNEL_ID));
        next.expectMessageClass(ConnectionCommand.Route.class, SOON);
    }
}
