package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.acceptor.Verdict;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A peer that asks for its channel the moment we are back, before the channel has woken up; and new channels. */
@Tag("ci")
class PeerEntityTest extends PeerFixture {
    private static ChannelReestablish reestablish(Bytes32 channelId) {
        return new ChannelReestablish(channelId, 2, 0, Bytes32.ZEROES, PEER, TlvStream.EMPTY);
    }

    @Test
    void aChannelThatSleepsIsNotUnknown() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        awaitChannels(1);
        channel.expectMessageClass(ChannelCommand.Registered.class);
        kit.stop(peer);
        peer = spawn();
        connected();
        channel.expectMessageClass(ChannelCommand.PeerConnected.class);
        assertThat(connection.expectMessageClass(ConnectionCommand.Attach.class).routes())
                .containsExactly(Map.entry(CHANNEL_ID, CHANNEL));
        peer.tell(new PeerCommand.Unrouted(connection.ref(), reestablish(CHANNEL_ID)));
        assertThat(channel.expectMessageClass(ChannelCommand.FromPeer.class).message())
                .isEqualTo(reestablish(CHANNEL_ID));
        // Now it wakes: it has been told of the connection already, and hears of it only once.
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        connection.expectMessageClass(ConnectionCommand.Route.class);
        channel.expectMessageClass(ChannelCommand.Registered.class);
        channel.expectNoMessage(Duration.ofMillis(200));
    }

    /** They may prove that the channel has lost data, and the peer may hang up behind them each time. */
    @Test
    void numbersReachTheirChannelThoughTheirConnectionIsGone() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Registered.class);
        peer.tell(new PeerCommand.Unrouted(connection.ref(), reestablish(CHANNEL_ID)));
        assertThat(channel.expectMessageClass(ChannelCommand.FromPeer.class).message())
                .isEqualTo(reestablish(CHANNEL_ID));
    }

    /** A process died between the channel's first event and the peer's. Another one may have run for long. */
    @Test
    void aChannelThatThePeerMissedIsWaitedForAfterARestart() {
        kit.stop(peer);
        awakeWithin = Duration.ofMinutes(1);
        peer = spawn();
        connected();
        assertThat(connection.expectMessageClass(ConnectionCommand.Attach.class).routes()).isEmpty();
        // A stranger may make it as long as a message can be, and it waits.
        peer.tell(new PeerCommand.Unrouted(connection.ref(), new ChannelReestablish(CHANNEL_ID, 2, 0, Bytes32.ZEROES,
                PEER, TlvStream.of(1_001, Bytes.wrap(new byte[60_000])))));
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.PeerConnected.class);
        assertThat(channel.expectMessageClass(ChannelCommand.FromPeer.class).message())
                .isEqualTo(reestablish(CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Registered.class);
        connection.expectMessageClass(ConnectionCommand.Route.class);
    }

    @Test
    void whatDoesNotWakeUpInTimeIsUnknown() {
        kit.stop(peer);
        awakeWithin = Duration.ofMillis(300);
        peer = spawn();
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        peer.tell(new PeerCommand.Unrouted(connection.ref(), reestablish(UNKNOWN)));
        ConnectionCommand.Send send = connection.expectMessageClass(ConnectionCommand.Send.class);
        assertThat(((ErrorMessage) send.message()).channelId()).isEqualTo(UNKNOWN);
    }

    @Test
    void aClockThatIsSetBackDoesNotLengthenThatTime() {
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        later = Duration.ofHours(-8);
        peer.tell(new PeerCommand.Unrouted(connection.ref(), reestablish(UNKNOWN)));
        ConnectionCommand.Send send = connection.expectMessageClass(ConnectionCommand.Send.class);
        assertThat(((ErrorMessage) send.message()).channelId()).isEqualTo(UNKNOWN);
    }

    /** Of 10,000 channels the last ones wake up after three quarters of a minute. The peer would close it on chain. */
    @Test
    void aChannelThatWaitsForItsTurnToWakeUpIsNotUnknown() {
        kit.stop(peer);
        awakeWithin = Duration.ofMillis(300);
        allAwake = false;
        peer = spawn();
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        peer.tell(new PeerCommand.Unrouted(connection.ref(), reestablish(CHANNEL_ID)));
        connection.expectNoMessage(Duration.ofSeconds(2));
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.PeerConnected.class);
        assertThat(channel.expectMessageClass(ChannelCommand.FromPeer.class).message())
                .isEqualTo(reestablish(CHANNEL_ID));
        peer.tell(new PeerCommand.Unrouted(connection.ref(), reestablish(UNKNOWN)));
        allAwake = true;
        connection.expectMessageClass(ConnectionCommand.Route.class);
        assertThat(connection.expectMessageClass(ConnectionCommand.Send.class).message())
                .isInstanceOf(ErrorMessage.class);
    }

    @Test
    void aChannelThatEndedIsUnknownAsOneThatNeverWas() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        peer.tell(new PeerCommand.Ended(CHANNEL));
        awaitChannels(0);
        connected();
        assertThat(connection.expectMessageClass(ConnectionCommand.Attach.class).routes()).isEmpty();
        for (Bytes32 id : new Bytes32[] {CHANNEL_ID, UNKNOWN}) {
            peer.tell(new PeerCommand.Unrouted(connection.ref(), reestablish(id)));
            ConnectionCommand.Send send = connection.expectMessageClass(ConnectionCommand.Send.class);
            assertThat(((ErrorMessage) send.message()).channelId()).isEqualTo(id);
        }
    }

    /** The end of a connection is heard of by itself, and may overtake what was said over it. */
    @Test
    void anErrorRightBeforeTheEndOfTheConnectionIsHeard() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        connected();
        peer.tell(new PeerCommand.Disconnected(connection.ref(), "it has hung up"));
        peer.tell(new PeerCommand.Failed(connection.ref(), CHANNEL_ID, "sync error"));
        ChannelCommand error = new ChannelCommand.Tell(new Command.PeerError("sync error"));
        channel.fishForMessage(Duration.ofSeconds(60), message -> message.equals(error)
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    }

    @Test
    void theLastTenErrorsOfAPeerWithAChannelAreKeptOverItsConnections() {
        TestProbe<PeerCommand.Details> operator = kit.createTestProbe();
        connected();
        peer.tell(new PeerCommand.Failed(connection.ref(), UNKNOWN, "without a channel"));
        peer.tell(new PeerCommand.Describe(operator.ref()));
        PeerCommand.Details first = operator.receiveMessage(SOON);
        assertThat(first.errors()).isEmpty();

        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        awaitChannels(1);
        for (char text = 'a'; text <= 'l'; text++) {
            peer.tell(new PeerCommand.Failed(connection.ref(), UNKNOWN, String.valueOf(text)));
        }
        later = Duration.ofHours(1);
        connected(kit.createTestProbe());
        peer.tell(new PeerCommand.Describe(operator.ref()));
        PeerCommand.Details second = operator.receiveMessage(SOON);
        assertThat(second.errors()).extracting(PeerCommand.ReceivedError::text)
                .containsExactly("cdefghijkl".split(""));
        assertThat(second.status().reconnects()).isEqualTo(1);
        assertThat(second.connectedAtMs() - first.connectedAtMs()).isGreaterThanOrEqualTo(later.toMillis());
    }

    // --- new channels ---

    private static OpenChannel wanted() {
        PublicKey key = TestStates.PEER;
        return new OpenChannel(Bytes32.ZEROES, UNKNOWN, 100_000, 0, 354, 100_000_000, 1_000, 1, 1_000, 144, 30, key,
                key, key, key, key, key, 1, TlvStream.EMPTY);
    }

    /** One node could take all the places that there are for such channels, and keep them for two weeks. */
    @Test
    void aPeerMayHaveOnlySoManyChannelsThatWaitForTheirFunding() {
        peer = spawn(TestStates.PEER);
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        for (int i = 1; i <= 8; i++) {
            channels.update(TestStates.ref(i), TestStates.awaitingReady(i), true, 1);
        }
        peer.tell(new PeerCommand.Opening(connection.ref(), wanted()));
        assertThat(connection.receiveMessage()).isInstanceOfSatisfying(ConnectionCommand.Send.class, send ->
                assertThat(send.message()).isInstanceOf(ErrorMessage.class));
    }

    /** They may take a quarter of a minute. */
    @Test
    void whileTheOperatorsProgramsThinkOfAChannelThePeerIsHeard() {
        verdict = CompletableFuture.completedStage(new Verdict.Refused("too small"));
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class);
        peer.tell(new PeerCommand.Opening(connection.ref(), wanted()));
        assertThat(connection.expectMessageClass(ConnectionCommand.Send.class).message())
                .isEqualTo(new ErrorMessage(UNKNOWN, Bytes.wrap("too small".getBytes())));
        CompletableFuture<Verdict> decision = new CompletableFuture<>();
        verdict = decision;
        peer.tell(new PeerCommand.Opening(connection.ref(), wanted()));
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        awaitChannels(1);
        FundeeTerms terms = new FundeeTerms(200, 0, 0, 0, 0, 0);
        decision.complete(new Verdict.Accepted(terms, Optional.of(Bytes.EMPTY)));
        ChannelCommand next = channel.receiveMessage(SOON);
        while (!(next instanceof ChannelCommand.Tell)) {
            next = channel.receiveMessage(SOON);
        }
        assertThat(((ChannelCommand.Tell) next).command()).isInstanceOfSatisfying(Command.Accept.class, accept ->
                assertThat(accept.terms()).isEqualTo(terms));
    }

    /** Core Lightning answers a second open_channel with an error, and parts. */
    @Test
    void channelsOfOursAreOpenedOneAfterTheOther() {
        connected();
        TestProbe<Effect.Outcome> operator = kit.createTestProbe();
        PeerCommand.Open open = new PeerCommand.Open(1_000_000, 0, true, true, Optional.empty(), operator.ref());
        peer.tell(open);
        peer.tell(open);
        ChannelRef first = nextOpening();
        channel.expectNoMessage(Duration.ofMillis(200));
        peer.tell(new PeerCommand.Ended(first));
        nextOpening();
        peer.tell(open);
        peer.tell(new PeerCommand.Disconnected(connection.ref(), "it is gone"));
        assertThat(operator.receiveMessage(SOON)).isEqualTo(new Effect.Outcome.Refused("the peer is not connected"));
    }

    @Test
    void thePeersSignatureEndsThePauseAndLetsOneMoreOpeningBegin() {
        connected();
        PeerCommand.Open open = new PeerCommand.Open(1_000_000, 0, true, true, Optional.empty(),
                kit.<Effect.Outcome>createTestProbe().ref());
        List.of(open, open, open).forEach(peer::tell);
        peer.tell(new PeerCommand.Register(nextOpening(), CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Query.class, SOON).replyTo()
                .tell(new ChannelCommand.Snapshot(TestStates.awaitingReady(1), true));
        nextOpening();
        assertThatThrownBy(() -> nextOrder(OwnOpenings.PAUSE.plusMillis(500))).hasMessageContaining("Timeout");
    }

    @Test
    void aChannelIsToldWhichCoinsPayForIt() {
        connected();
        CoinChoice chosen = new CoinChoice(List.of(), 6);
        peer.tell(new PeerCommand.OpenFrom(CHANNEL, new PeerCommand.Open(1_000_000, 0, true, true, Optional.empty(),
                kit.<Effect.Outcome>createTestProbe().ref()), chosen));
        assertThat(nextOrder()).isInstanceOfSatisfying(Command.OpenFrom.class, order -> {
            assertThat(order.coins()).isEqualTo(chosen);
            assertThat(order.open().ref()).isEqualTo(CHANNEL);
        });
    }

    private ChannelRef nextOpening() {
        return ((Command.Open) nextOrder()).ref();
    }

    private Command nextOrder() {
        return nextOrder(SOON);
    }

    private Command nextOrder(Duration within) {
        ChannelCommand next = channel.receiveMessage(within);
        while (!(next instanceof ChannelCommand.Ask ask)) {
            next = channel.receiveMessage(within);
        }
        return ask.command();
    }
}
