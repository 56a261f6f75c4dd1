package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A channel that is never funded costs nothing, and there are places for a thousand each day. Whoever connects with one
 * and then gives it up must not keep his place for good.
 */
class StrangerAgainTest extends PeerFixture {
    private static final ChannelRef UNFUNDED = new ChannelRef(Bytes32.fromHex("cd".repeat(32)));

    private volatile boolean hasOpenChannel;
    private final Connections all = new Connections(anybody -> hasOpenChannel);

    private record Visitor(ActorRef<ConnectionCommand> actor, BlockingQueue<Object> socket) {
        Object next() throws InterruptedException {
            return socket.poll(SOON.toSeconds(), TimeUnit.SECONDS);
        }

        Object pings() throws InterruptedException {
            actor.tell(new ConnectionCommand.Received(new Ping(1, 0), 0));
            return next();
        }
    }

    private Visitor comes(int name, Map<Bytes32, ChannelRef> routes) throws InterruptedException {
        return comes(TestStates.key(name), routes, true);
    }

    private Visitor comes(PublicKey nodeId, Map<Bytes32, ChannelRef> routes, boolean incoming)
            throws InterruptedException {
        BlockingQueue<Object> socket = new LinkedBlockingQueue<>();
        FakeSocket connected = new FakeSocket(nodeId, socket, () -> 0);
        connected.incoming = incoming;
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, Bytes32.ZEROES,
                kit.system().ignoreRef(), Duration.ofHours(1), all, (who, introduce) -> () -> { });
        Visitor visitor = new Visitor(kit.spawn(ConnectionActor.create(connected, services,
                new Entities(ClusterSharding.get(kit.system())))), socket);
        visitor.actor.tell(new ConnectionCommand.Received(new Init(InitMessages.OURS, List.of(), TlvStream.EMPTY), 0));
        visitor.actor.tell(new ConnectionCommand.Attach(routes, peer));
        assertThat(visitor.next()).isInstanceOf(Init.class);
        return visitor;
    }

    @Test
    void whoHasGivenUpHisLastChannelMakesRoomAsOtherStrangersDo() throws Exception {
        ClusterSharding.get(kit.system()).init(Entity.of(Entities.PEER, entity -> Behaviors.ignore()));
        Visitor squatter = comes(50, Map.of(CHANNEL_ID, CHANNEL));
        squatter.actor.tell(new ConnectionCommand.Leaves(CHANNEL));
        assertThat(squatter.pings()).isEqualTo(new Pong(1));
        assertThat(((FakeSocket) all.to(TestStates.key(50)).orElseThrow()).strangerAgain).isTrue();
        for (int i = 1; i < Connections.ROOM; i++) {
            TestConnection.of(PEER, i, true, i).openIn(all);
        }

        Visitor newcomer = comes(51, Map.of());
        assertThat(newcomer.pings()).isEqualTo(new Pong(1));
        assertThat(squatter.next()).isEqualTo("closed: others need the room");

        newcomer.actor.tell(new ConnectionCommand.Route(CHANNEL_ID, CHANNEL));
        newcomer.actor.tell(new ConnectionCommand.Leaves(CHANNEL));
        assertThat(newcomer.pings()).as("one place is enough for a stranger").isEqualTo(new Pong(1));
    }

    /**
     * He gives two channels one id, and ends both with one error. They tell the connection at once; the peer's entity
     * records the end of the first, and then gives the id to the second, which is gone already.
     */
    @Test
    void soDoesWhoIsLeftWithTheIdOfAChannelThatHasEnded() throws Exception {
        ClusterSharding.get(kit.system()).init(Entity.of(Entities.PEER, entity -> Behaviors.ignore()));
        Visitor squatter = comes(PEER, Map.of(CHANNEL_ID, CHANNEL), true);
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        peer.tell(new PeerCommand.Connected(squatter.actor, Features.EMPTY,
                new Command.PeerFeatures(true, true, true, true), new PeerCommand.Address("127.0.0.1", 1), true));
        List<ChannelRef> twins = List.of(UNFUNDED, TestStates.ref(3));
        twins.forEach(twin -> peer.tell(new PeerCommand.Register(twin, UNKNOWN)));
        awaitChannels(3);
        twins.forEach(twin -> squatter.actor.tell(new ConnectionCommand.Leaves(twin)));
        twins.forEach(twin -> peer.tell(new PeerCommand.Ended(twin)));
        awaitChannels(1);
        squatter.actor.tell(new ConnectionCommand.Leaves(CHANNEL));
        assertThat(squatter.pings()).isEqualTo(new Pong(1));
        for (int i = 1; i < Connections.ROOM; i++) {
            TestConnection.of(PEER, i, true, i).openIn(all);
        }

        assertThat(comes(51, Map.of()).pings()).as("what a newcomer hears").isEqualTo(new Pong(1));
        assertThat(squatter.next()).isEqualTo("closed: others need the room");
    }

    /** He announces an address, opens a channel that he never funds, hangs up, and gives it up when we have called. */
    private void isDialledAndGivesUp() throws InterruptedException {
        ClusterSharding.get(kit.system()).init(Entity.of(Entities.PEER, entity -> Behaviors.ignore()));
        announced = List.of(new PeerCommand.Address("127.0.0.1", 9001));
        connected();
        peer.tell(new PeerCommand.Register(UNFUNDED, CHANNEL_ID));
        peer.tell(new PeerCommand.Disconnected(connection.ref(), "he has hung up"));
        dialled.expectMessage(SOON, announced.getFirst());
        assertThat(dialledAgain).as("without the operator's word").isTrue();
        Visitor squatter = comes(PEER, Map.of(CHANNEL_ID, UNFUNDED), false);
        squatter.actor.tell(new ConnectionCommand.Leaves(UNFUNDED));
        assertThat(squatter.pings()).isEqualTo(new Pong(1));
    }

    @Test
    void whoHadUsDialHimForAChannelThatCameToNothingMakesRoom() throws Exception {
        isDialledAndGivesUp();
        for (int i = 1; i < Connections.ROOM; i++) {
            TestConnection.of(PEER, i, false, i).openIn(all);
        }
        assertThat(comes(51, Map.of()).pings()).as("what a newcomer hears").isEqualTo(new Pong(1));
    }

    @Tag("ci")
    @Test
    void whoHadUsDialHimForAChannelThatCameToNothingIsWithinTheBoundForStrangersMemory() throws Exception {
        isDialledAndGivesUp();
        assertThat(all.mayBeStranger(all.to(PEER).orElseThrow())).as("counted as a stranger").isTrue();
    }

    /** It costs nothing, and is kept for two weeks. */
    @Test
    void aChannelThatIsNeverFundedKeepsNobodyOutsideTheBoundForStrangersMemory() throws Exception {
        Visitor former = comes(52, Map.of(CHANNEL_ID, CHANNEL, Bytes32.fromHex("ef".repeat(32)), UNFUNDED));
        former.actor.tell(new ConnectionCommand.Leaves(CHANNEL));
        assertThat(former.pings()).isEqualTo(new Pong(1));

        assertThat(((FakeSocket) all.to(TestStates.key(52)).orElseThrow()).strangerAgain).isTrue();
    }

    /** Else the same coins, in one channel after the other, would buy any number of such connections. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoHasNoChannelMaySayAndLeaveUnreadWhatAStrangerMay(boolean hadOne) {
        FlowControl flow = all.flowControl(TestConnection.of(PEER, 1, true, 0));
        hasOpenChannel = hadOne;
        flow.sent(CHANNEL, 1);
        assertThat(flow.isFull()).isFalse();
        hasOpenChannel = false;
        flow.channelEnded(CHANNEL);

        IntStream.range(0, 32).forEach(i -> flow.sent(UNFUNDED, 1));

        assertThat(List.of(flow.isFull(), flow.isBacklogTooLarge(1 << 20),
                IntStream.range(0, 100_000).anyMatch(i -> !flow.admitsOutsideWindow())))
                .as("read no further, hung up on for not reading, and for saying too much").containsOnly(true);
    }
}
