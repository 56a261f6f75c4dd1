package lnhub.node.transport;

import static lnhub.node.transport.RecordingPeer.SETTINGS;
import static lnhub.node.transport.RecordingPeer.next;
import static lnhub.node.transport.RecordingPeer.secret;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import lnhub.actors.peer.PeerConnection;
import lnhub.protocol.crypto.NoiseHandshake;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What anyone who reaches the port can do, played by a plain socket. */
@Timeout(300)
class HostilePeerTest {
    private RecordingPeer bob;

    private InetSocketAddress listen(TransportSettings settings) {
        bob = new RecordingPeer(2, settings);
        return bob.transport.listen("127.0.0.1", 0);
    }

    @AfterEach
    void close() {
        bob.close();
    }

    @Test
    void bytesMayComeOneByOneOrAllAtOnce() throws Exception {
        InetSocketAddress address = listen(SETTINGS);
        try (RawPeer peer = new RawPeer(address)) {
            byte[] actThree = peer.actThree(secret(5), bob.nodeId());
            byte[] first = peer.frame(new Ping(1, 10));
            byte[] together = Arrays.copyOf(actThree, actThree.length + first.length);
            System.arraycopy(first, 0, together, actThree.length, first.length);
            peer.out.write(together);
            assertThat(next(bob.messages)).isEqualTo(new Ping(1, 10));
            for (byte one : peer.frame(new Ping(2, 20))) {
                peer.out.write(one);
            }
            assertThat(next(bob.messages)).isEqualTo(new Ping(2, 20));
            next(bob.opened).send(new Ping(3, 30));
            assertThat(peer.read()).isEqualTo(new Ping(3, 30));
        }
        assertThat(next(bob.closed)).isNotNull();
    }

    @Test
    void framesThatArrivedBeforeAPauseAreDeliveredAfterIt() throws Exception {
        InetSocketAddress address = listen(SETTINGS);
        bob.pauseAtOnce = true;
        try (RawPeer peer = new RawPeer(address)) {
            ByteArrayOutputStream together = new ByteArrayOutputStream();
            together.write(peer.actThree(secret(5), bob.nodeId()));
            together.write(peer.frame(new Ping(1, 10)));
            together.write(peer.frame(new Ping(2, 20)));
            peer.out.write(together.toByteArray());
            PeerConnection paused = next(bob.opened);
            assertThat(bob.messages).isEmpty();
            paused.resumeReading();
            assertThat(next(bob.messages)).isEqualTo(new Ping(1, 10));
            assertThat(next(bob.messages)).isEqualTo(new Ping(2, 20));
        }
    }

    @Test
    void garbageIsAnsweredWithNothing() throws Exception {
        InetSocketAddress address = listen(SETTINGS);
        byte[] garbage = new byte[NoiseHandshake.ACT_ONE_SIZE];
        new Random(1).nextBytes(garbage);
        for (int version = 0; version < 2; version++) {
            garbage[0] = (byte) version;
            try (RawPeer peer = new RawPeer(address)) {
                peer.out.write(garbage);
                assertThat(peer.in.read()).isEqualTo(-1);
            }
        }
        try (RawPeer peer = new RawPeer(address)) {
            byte[] actThree = peer.actThree(secret(5), bob.nodeId());
            actThree[20] ^= 1;
            peer.out.write(actThree);
            assertThat(peer.in.read()).isEqualTo(-1);
        }
        assertThat(bob.opened).isEmpty();
    }

    @Test
    void aFrameThatWasTamperedWithEndsTheConnection() throws Exception {
        InetSocketAddress address = listen(SETTINGS);
        for (int position : new int[] {0, 17, 18, 25}) {
            try (RawPeer peer = new RawPeer(address)) {
                peer.out.write(peer.actThree(secret(5), bob.nodeId()));
                byte[] frame = peer.frame(new Ping(1, 10));
                frame[position] ^= 0x40;
                peer.out.write(frame);
                assertThat(next(bob.closed)).isEqualTo("frame is not authentic");
                assertThat(peer.isClosed()).isTrue();
            }
        }
        assertThat(bob.messages).isEmpty();
    }

    @Test
    void anEmptyMessageIsMalformed() throws Exception {
        InetSocketAddress address = listen(SETTINGS);
        try (RawPeer peer = new RawPeer(address)) {
            peer.out.write(peer.actThree(secret(5), bob.nodeId()));
            peer.out.write(peer.frame(new byte[0]));
            assertThat(next(bob.malformed)).hasMessage("type: 2 bytes needed, 0 left");
            assertThat(peer.isClosed()).isTrue();
        }
    }

    @Tag("ci")
    @Test
    void whoDoesNotFinishTheHandshakeInTimeIsCutOff() throws Exception {
        InetSocketAddress address = listen(with(Duration.ofSeconds(2), 256, 256));
        try (RawPeer silent = new RawPeer(address); RawPeer halfway = new RawPeer(address)) {
            halfway.actThree(secret(5), bob.nodeId());
            assertThat(silent.in.read()).isEqualTo(-1);
            assertThat(halfway.in.read()).isEqualTo(-1);
        }
        assertThat(bob.opened).isEmpty();
    }

    @Tag("ci")
    @Test
    void theTimeLimitEndsWithTheHandshake() throws Exception {
        InetSocketAddress address = listen(with(Duration.ofSeconds(2), 256, 256));
        try (RawPeer peer = new RawPeer(address); RawPeer silent = new RawPeer(address)) {
            peer.out.write(peer.actThree(secret(5), bob.nodeId()));
            next(bob.opened);
            // The silent one came later, so once it is cut off, the other one's limit has passed too.
            assertThat(silent.in.read()).isEqualTo(-1);
            peer.out.write(peer.frame(new Ping(1, 1)));
            assertThat(next(bob.messages)).isEqualTo(new Ping(1, 1));
        }
    }

    /** An honest peer may come from the same address, as through Tor: whoever has taken longest gives way. */
    @Test
    void oneAddressGetsOnlySoManyHandshakes() throws Exception {
        InetSocketAddress address = listen(with(Duration.ofSeconds(20), 6, 3));
        List<RawPeer> idle = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            idle.add(new RawPeer(address));
        }
        try (RawPeer welcome = new RawPeer(address)) {
            welcome.out.write(welcome.actThree(secret(6), bob.nodeId()));
            assertThat(next(bob.opened).nodeId()).isEqualTo(secret(6).publicKey());
        }
        assertThat(idle.get(0).isClosed()).isTrue();
        idle.get(1).out.write(idle.get(1).actThree(secret(5), bob.nodeId()));
        assertThat(next(bob.opened).nodeId()).isEqualTo(secret(5).publicKey());
        for (RawPeer peer : idle) {
            peer.close();
        }
    }

    /** Handshakes are cheap: who says nothing after his must not take the place of peers that do. */
    @Test
    void thoseWhoSayNothingMakeRoomForThoseWhoDo() throws Exception {
        InetSocketAddress address = listen(new TransportSettings(
                SETTINGS.handshakeTimeout(), SETTINGS.closeTimeout(), 256, 256, 3, 32 << 20, 32 << 20, 1));
        try (RawPeer speaking = new RawPeer(address)) {
            speaking.out.write(speaking.actThree(secret(4), bob.nodeId()));
            speaking.out.write(speaking.frame(new Ping(1, 1)));
            assertThat(next(bob.messages)).isEqualTo(new Ping(1, 1));
            List<RawPeer> silent = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                silent.add(new RawPeer(address));
                silent.getLast().out.write(silent.getLast().actThree(secret(5 + i), bob.nodeId()));
            }
            assertThat(silent.getFirst().isClosed()).isTrue();
            try (RawPeer late = new RawPeer(address)) {
                late.out.write(late.actThree(secret(20), bob.nodeId()));
                late.out.write(late.frame(new Ping(2, 2)));
                assertThat(next(bob.messages)).isEqualTo(new Ping(2, 2));
            }
            speaking.out.write(speaking.frame(new Ping(3, 3)));
            assertThat(next(bob.messages)).isEqualTo(new Ping(3, 3));
            for (RawPeer peer : silent) {
                peer.close();
            }
        }
    }

    /** Peers and strangers may leave less room than there are places for handshakes. */
    @Test
    void halfOpenConnectionsMakeRoomAlsoWhenTheyTakeTheLastOfIt() throws Exception {
        InetSocketAddress address = listen(new TransportSettings(
                Duration.ofMinutes(5), SETTINGS.closeTimeout(), 256, 256, 3, 32 << 20, 32 << 20, 1));
        try (RawPeer speaking = new RawPeer(address); RawPeer first = new RawPeer(address);
                RawPeer second = new RawPeer(address)) {
            speaking.out.write(speaking.actThree(secret(4), bob.nodeId()));
            speaking.out.write(speaking.frame(new Ping(1, 1)));
            assertThat(next(bob.messages)).isEqualTo(new Ping(1, 1));
            first.actThree(secret(5), bob.nodeId());
            second.actThree(secret(6), bob.nodeId());
            try (RawPeer honest = new RawPeer(address)) {
                honest.out.write(honest.actThree(secret(7), bob.nodeId()));
                honest.out.write(honest.frame(new Ping(2, 2)));
                assertThat(next(bob.messages)).isEqualTo(new Ping(2, 2));
            }
            assertThat(first.isClosed()).isTrue();
        }
    }

    /** Who is turned away can leave our last words unread, and come again under another name meanwhile. */
    @Test
    void whoWasTurnedAwayAndDoesNotReadMakesRoom() throws Exception {
        InetSocketAddress address = listen(new TransportSettings(
                Duration.ofMinutes(5), Duration.ofMinutes(5), 256, 256, 1, 32 << 20, 32 << 20, 1));
        try (RawPeer deaf = new RawPeer(address)) {
            deaf.out.write(deaf.actThree(secret(4), bob.nodeId()));
            deaf.out.write(deaf.frame(new Ping(1, 1)));
            assertThat(next(bob.messages)).isEqualTo(new Ping(1, 1));
            PeerConnection refused = next(bob.opened);
            for (int i = 0; i < 200; i++) {
                refused.send(new Pong(65_000));
            }
            refused.close("others need the room");
            try (RawPeer honest = new RawPeer(address)) {
                honest.out.write(honest.actThree(secret(7), bob.nodeId()));
                honest.out.write(honest.frame(new Ping(2, 2)));
                assertThat(next(bob.messages)).isEqualTo(new Ping(2, 2));
            }
        }
    }

    private static TransportSettings with(Duration handshakeTimeout, int unauthenticated, int perAddress) {
        return new TransportSettings(
                handshakeTimeout, SETTINGS.closeTimeout(), unauthenticated, perAddress, 256, 32 << 20, 32 << 20, 1);
    }
}
