package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

class ConnectionsTest {
    private static final PublicKey PEER = TestStates.key(10);
    private static final PublicKey STRANGER = TestStates.key(11);

    private final Connections connections = new Connections(anybody -> true);

    private static TestConnection connection(int n) {
        return TestConnection.of(TestStates.key(n), n, true, n);
    }

    private List<PeerConnection> after(long number) {
        return connections.after(number).map(Connections.Open::connection).toList();
    }

    @Test
    void theyAreReadInTheOrderOfTheirOpeningWhateverCloses() {
        assertThat(connections.isEmpty()).isTrue();
        TestConnection first = connection(3).openIn(connections);
        TestConnection second = connection(1).openIn(connections);
        TestConnection third = connection(2).openIn(connections);
        assertThat(after(0)).containsExactly(first, second, third);
        long read = connections.after(0).skip(1).findFirst().orElseThrow().number();
        second.closeIn(connections);
        TestConnection again = connection(1).openIn(connections);
        assertThat(after(read)).containsExactly(third, again);
        List.of(first, third, again).forEach(connection -> connection.closeIn(connections));
        assertThat(connections.isEmpty()).isTrue();
    }

    /** Else one small channel would let thousands of connections hold half a message each. */
    @Test
    void aPeerWithAChannelCountsAsAStrangerUntilItHasSaidInit() {
        TestConnection connection = connection(1);
        assertThat(connections.mayBeStranger(connection)).isTrue();
        assertThat(connections.mayBeStranger(connection.openIn(connections))).isFalse();
    }

    @Test
    void whoCameAsAStrangerAndHasOpenedAChannelDoesNotMakeRoom() {
        assertThat(connections.admits(connection(1).openIn(connections), false)).isTrue();
        PublicKey other = TestStates.key(77);
        IntStream.range(1, Connections.ROOM).forEach(i -> TestConnection.of(other, i, true, i).openIn(connections));
        assertThat(connections.admits(connection(2).openIn(connections), false)).isFalse();
    }

    /** A large node would else get no new peer at all. */
    @Test
    void peersWithChannelsDoNotFillTheRoomForStrangers() {
        Connections all = new Connections(PEER::equals);
        come(all, PEER, Connections.ROOM_FOR_STRANGERS + 1);
        assertThat(come(all, STRANGER, 2)).allMatch(Queue::isEmpty);
    }

    @Test
    void strangersGiveWayToTheirLikeAndToPeersWithChannels() {
        Connections all = new Connections(PEER::equals);
        List<Queue<Object>> told = come(all, STRANGER, Connections.ROOM_FOR_STRANGERS + 1);
        assertThat(told.getFirst()).containsExactly("closed: others need the room");
        come(all, PEER, Connections.ROOM - all.size());
        assertThat(told.stream().skip(1)).allMatch(Queue::isEmpty);
        come(all, PEER, 1);
        assertThat(told.get(1)).containsExactly("closed: others need the room");
        assertThat(told.stream().skip(2)).allMatch(Queue::isEmpty);
    }

    /** He comes with a channel that he never funds, and gives it up. Each day there are a thousand places for that. */
    @Test
    void whoHasGivenUpHisChannelDoesNotWidenTheRoomForStrangers() {
        Connections all = new Connections(PEER::equals);
        List<Queue<Object>> told = come(all, STRANGER, Connections.ROOM_FOR_STRANGERS);
        for (int i = 0; i < 1_000; i++) {
            FakeSocket squatter = new FakeSocket(STRANGER, new ArrayDeque<>(), () -> 0);
            all.opened(squatter);
            all.admits(squatter, true);
            all.channelEnded(squatter);
            all.channelEnded(squatter);
        }
        come(all, PEER, 1);
        all.channelEnded(all.to(PEER).orElseThrow());
        assertThat(told.stream().filter(said -> !said.isEmpty()).count()).as("who made room").isEqualTo(1_000);
    }

    /** The journal is read for each new name, and handshakes can be faster: none of these is known yet. */
    @Test
    void strangersWhoWaitForTheirEntitiesDoNotFillTheTransport() {
        leaveRoomInTheTransport((all, stranger) -> { });
    }

    @Test
    void norDoThoseWhoseChannelsAreNeverFunded() {
        leaveRoomInTheTransport((all, neverFunded) -> all.admits(neverFunded, true));
    }

    /** When it is full of those who have spoken it hangs up before it can know who comes. */
    private static void leaveRoomInTheTransport(BiConsumer<Connections, PeerConnection> afterInit) {
        int transportTakes = 10_000;
        Connections all = new Connections(PEER::equals);
        List<Queue<Object>> toldPeers = come(all, PEER, 100);
        while (all.size() < transportTakes) {
            FakeSocket socket = new FakeSocket(STRANGER, new ArrayDeque<>(), () -> 0);
            assertThat(all.refusal(socket)).isEmpty();
            all.opened(socket);
            afterInit.accept(all, socket);
            assertThat(socket.isOpen()).as("who comes last").isTrue();
        }
        assertThat(all.after(0).filter(open -> open.connection().isOpen()).count()).isLessThan(transportTakes - 400);
        assertThat(toldPeers).allMatch(Queue::isEmpty);
    }

    /** @return what each connection is told */
    private static List<Queue<Object>> come(Connections all, PublicKey who, int many) {
        List<Queue<Object>> told = Stream.<Queue<Object>>generate(ArrayDeque::new).limit(many).toList();
        for (Queue<Object> said : told) {
            FakeSocket socket = new FakeSocket(who, said, () -> 0);
            all.opened(socket);
            assertThat(all.admits(socket, who.equals(PEER))).isTrue();
        }
        return told;
    }

    @Test
    void aPingIsKeptWhileTheConnectionIsOpen() {
        TestConnection first = connection(1).openIn(connections);
        TestConnection second = connection(2).openIn(connections);
        second.pingedIn(connections, Duration.ofMillis(5));
        assertThat(connections.after(0)).extracting(Connections.Open::ping).containsExactly(Duration.ZERO,
                Duration.ofMillis(5));
        first.closeIn(connections);
        first.pingedIn(connections, Duration.ofMillis(6));
        assertThat(after(0)).containsExactly(second);
    }

    /** After a start each peer is to wait for its turn. Strangers who did would keep out all that come later. */
    @Test
    void nobodyWaitsToBeKnownWhenRoomGetsScarce() {
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, Bytes32.ZEROES, null, Duration.ZERO,
                connections, (peer, introduce) -> () -> { });
        AtomicBoolean introduced = new AtomicBoolean();
        services.turn(connection(1), () -> introduced.set(true));
        assertThat(introduced).isFalse();
        PublicKey stranger = TestStates.key(2);
        for (int i = 0; i <= Connections.ROOM_FOR_STRANGERS; i++) {
            TestConnection.of(stranger, i, true, i).openIn(connections);
        }
        services.turn(connection(1), () -> introduced.set(true));
        assertThat(introduced).isTrue();
    }
}
