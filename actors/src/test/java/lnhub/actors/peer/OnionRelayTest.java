package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.onionmessage.OnionRelay;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.channel.Live;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.onionmessage.MessageOnion;
import lnhub.protocol.onionmessage.PeeledMessage;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.OnionMessage;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Onion messages between the connections of two processes. */
class OnionRelayTest {
    private static final PrivateKey HUB = secret(200);
    private static final PublicKey PARTNER = TestStates.PEER;
    private static final PublicKey STRANGER = secret(201).publicKey();
    private static final PrivateKey NEXT = secret(202);
    private static final Features OFFERED = Features.of(Features.ONION_MESSAGES + 1);
    private static final TlvStream.Tlv CONTENT = new TlvStream.Tlv(MessageOnion.INVOICE, Bytes.fromHex("0100"));

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, 1_000_000));
    private final OnionRelay other = new OnionRelay(new LocalNodeSigner(HUB), channels, _ -> { });
    private final OnionRelay relay = new OnionRelay(new LocalNodeSigner(HUB), channels, other::deliver);
    private final Queue<Object> passedOn = new ConcurrentLinkedQueue<>();
    private final FakeSocket next = new FakeSocket(NEXT.publicKey(), passedOn, () -> 0);

    private static PrivateKey secret(int number) {
        return PrivateKey.wrap(Hashes.sha256(new byte[] {(byte) number}).toArray());
    }

    private static OnionMessage message(RecipientData.NextNode named) {
        return MessageOnion.build(secret(1), RouteBlinding.create(secret(2), List.of(HUB.publicKey(), NEXT.publicKey()),
                List.of(new RecipientData(Optional.of(named), Optional.empty(), Optional.empty(), Optional.empty(),
                        Optional.empty()).encode(), Bytes.EMPTY)), CONTENT, Optional.empty());
    }

    private static OnionMessage message() {
        return message(new RecipientData.NextNode.Id(NEXT.publicKey()));
    }

    private FakeSocket connected(PublicKey peer) {
        FakeSocket socket = new FakeSocket(peer, passedOn, () -> 0);
        relay.connected(socket, OFFERED);
        return socket;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itGoesToTheProcessThatHasTheNextPeer(boolean here) {
        (here ? relay : other).connected(next, OFFERED);

        relay.received(connected(STRANGER), message());

        OnionMessage last = (OnionMessage) passedOn.remove();
        assertThat(MessageOnion.peel(NEXT, last)).contains(
                new PeeledMessage.Arrived(last.pathKey(), Optional.empty(), Optional.empty(), Optional.of(CONTENT)));
        assertThat(passedOn).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lacks the feature", "does not read", "has left"})
    void nothingIsSentToAPeerThat(String what) {
        relay.connected(next, what.equals("lacks the feature") ? Features.EMPTY : OFFERED);
        next.unflushedBytes = what.equals("does not read") ? 1 << 16 : 0;
        if (what.equals("has left")) {
            relay.closed(next);
        }

        relay.received(connected(STRANGER), message());

        assertThat(passedOn).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, false, 1", "false, true, 1", "false, false, 0"})
    void aPrivateChannelNamesItsPeerOnlyByItsAlias(boolean announced, boolean byAlias, int sent) {
        channels.update(TestStates.ref(1), announced ? TestStates.normal(1) : TestStates.notPublic(1), true, 1);
        connected(PARTNER);

        relay.received(connected(STRANGER), message(new RecipientData.NextNode.Channel(
                byAlias ? ((Live) TestStates.notPublic(1)).funded().params().alias() : TestStates.id(1))));

        assertThat(passedOn).hasSize(sent);
    }

    @ParameterizedTest
    @CsvSource({"true, 1, 100, 50", "false, 1, 50, 10", "false, 20, 200, 100"})
    void noMoreArePassedOnThanTheLimitsAllow(boolean partner, int peers, int atOnce, int perSecond) {
        channels.update(TestStates.ref(1), TestStates.normal(1), true, 1);
        relay.connected(next, OFFERED);
        OnionMessage message = message();
        long start = System.nanoTime();

        for (int i = 0; i < peers; i++) {
            FakeSocket from = connected(partner ? PARTNER : secret(10 + i).publicKey());
            IntStream.range(0, 1_000).forEach(_ -> relay.received(from, message));
        }

        int passed = passedOn.size();
        assertThat(passed).isBetween(atOnce, atOnce + 1 + (int) ((System.nanoTime() - start) / 1e9 * perSecond));
        relay.received(connected(PARTNER), message);
        assertThat(passedOn).as("strangers use up nothing of a partner's").hasSize(passed + 1);
    }

    @Test
    void whatIsDroppedKeepsTheConnectionFromBeingReadForAWhile() {
        ActorTestKit kit = ActorTestKit.create(ManualTime.config());
        try {
            FakeSocket socket = new FakeSocket(STRANGER, passedOn, () -> 0);
            Connections connections = new Connections(_ -> false);
            TestProbe<GossipCommand> gossip = kit.createTestProbe();
            // The entities are not asked while the connection waits for its turn.
            ActorRef<ConnectionCommand> actor = kit.spawn(ConnectionActor.create(socket, new ConnectionServices(
                    InitMessages.OURS, Bytes32.ZEROES, gossip.ref(), Duration.ofHours(1), connections,
                    (_, _) -> () -> { }, Optional.of(relay), Optional.empty()), null));
            Intake intake = new Intake(socket, connections, actor);
            intake.message(new Init(OFFERED, List.of(), TlvStream.EMPTY));
            gossip.expectMessageClass(GossipCommand.PeerConnected.class, Duration.ofMinutes(1));
            // Larger than all that a stranger may send at once, whatever time has passed.
            intake.message(new OnionMessage(STRANGER, Bytes.wrap(new byte[70 * 1_366])));

            actor.tell(new ConnectionCommand.ReportUnsent());
            gossip.expectMessageClass(GossipCommand.Unsent.class, Duration.ofMinutes(1));
            assertThat(socket.queuedBytes).hasPositiveValue();

            ManualTime.get(kit.system()).timePasses(Duration.ofSeconds(1));
            actor.tell(new ConnectionCommand.ReportUnsent());
            gossip.expectMessageClass(GossipCommand.Unsent.class, Duration.ofMinutes(1));
            assertThat(socket.queuedBytes).hasValue(0);
        } finally {
            kit.shutdownTestKit();
        }
    }
}
