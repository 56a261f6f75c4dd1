package lnhub.node.transport;

import static lnhub.node.transport.RecordingPeer.SETTINGS;
import static lnhub.node.transport.RecordingPeer.next;
import static lnhub.node.transport.RecordingPeer.secret;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.Pong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A channel answers as often as its peer asks: announcement_signatures with a wrong short channel id each get a
 * warning. The smallest channel under each of many keys makes none of them a stranger.
 */
@Tag("ci")
@Timeout(120)
class PeersThatDoNotReadTest {
    private static final int OF_ONE = 32 << 20;
    private static final int OF_STRANGERS = 8 << 20;
    private static final int KEYS = 8;
    private static final Pong LONG = new Pong(60_000);

    private final BlockingQueue<PeerConnection> opened = new LinkedBlockingQueue<>();
    private final List<RawPeer> sockets = new ArrayList<>();
    private final LightningTransport hub = new LightningTransport(secret(2), this::accept, new TransportSettings(
            SETTINGS.handshakeTimeout(), SETTINGS.closeTimeout(), 32, 32, 32, OF_ONE, OF_STRANGERS, 1),
            new SecureRandom());
    private final InetSocketAddress address = hub.listen("127.0.0.1", 0);

    @AfterEach
    void close() throws IOException {
        for (RawPeer socket : sockets) {
            socket.close();
        }
        hub.close();
    }

    @Test
    void manyWithAChannelHoldLittleMoreThanOneAndWhoReadsStays() throws Exception {
        PeerConnection reader = connect(3);
        List<PeerConnection> greedy = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            greedy.add(connect(10 + key));
            for (int i = 0; i < 500; i++) {
                greedy.getLast().send(LONG);
            }
            reader.send(LONG);
            assertThat(sockets.getFirst().read()).isEqualTo(LONG);
        }
        long held = greedy.stream().filter(PeerConnection::isOpen).mapToLong(PeerConnection::unflushedBytes).sum();
        assertThat(held).isLessThan(OF_ONE + OF_STRANGERS + KEYS * (1 << 20));
        assertThat(reader.isOpen()).isTrue();
    }

    private PeerConnection connect(int secret) throws Exception {
        RawPeer peer = new RawPeer(address);
        sockets.add(peer);
        peer.send(peer.actThree(secret(secret), secret(2).publicKey()));
        return next(opened);
    }

    private Transport.Inbound accept(PeerConnection connection) {
        opened.add(connection);
        return new Transport.Inbound() {
            @Override
            public void message(Message message) {
            }

            @Override
            public void malformed(MalformedMessage why) {
            }

            @Override
            public void closed(String why) {
            }

            @Override
            public boolean isStranger() {
                return false;
            }
        };
    }
}
