package lnhub.node.transport;

import static lnhub.node.transport.RecordingPeer.SETTINGS;
import static lnhub.node.transport.RecordingPeer.next;
import static lnhub.node.transport.RecordingPeer.secret;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.peer.Transport;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Strangers who make us hold what they can, beside a peer with a channel and a newcomer who does no harm. */
@Timeout(300)
class GreedyStrangersTest {

    private static final int LIMIT = 256 * 1024;
    private static final int LONG = 60_000;
    private static final int WITH_CHANNEL = 3;
    private static final String GAVE_WAY = "others need the memory";

    private final BlockingQueue<PeerConnection> opened = new LinkedBlockingQueue<>();
    private final BlockingQueue<Message> messages = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> closed = new LinkedBlockingQueue<>();
    private final List<RawPeer> sockets = new ArrayList<>();
    private volatile PublicKey hasChannel = secret(WITH_CHANNEL).publicKey();
    /** One thread: what came over one connection is dealt with as a whole before what comes over the next. */
    private final LightningTransport hub = new LightningTransport(secret(2), Mailbox::new, new TransportSettings(
            SETTINGS.handshakeTimeout(), SETTINGS.closeTimeout(), 32, 32, 32, 32 << 20, LIMIT, 1), new SecureRandom());
    private final InetSocketAddress address = hub.listen("127.0.0.1", 0);

    /** A ping weighs as much as it asks for, until the test says that it was looked at. */
    private final class Mailbox implements Transport.Inbound {
        private final PeerConnection connection;

        Mailbox(PeerConnection connection) {
            this.connection = connection;
            opened.add(connection);
        }

        @Override
        public void message(Message message) {
            connection.queued(((Ping) message).numPongBytes());
            messages.add(message);
        }

        @Override
        public void malformed(MalformedMessage why) {
            throw new AssertionError(why);
        }

        @Override
        public void closed(String why) {
            closed.add(why);
        }

        @Override
        public boolean isStranger() {
            return !connection.nodeId().equals(hasChannel);
        }
    }

    private record Ends(RawPeer peer, PeerConnection atHub) {
    }

    @AfterEach
    void close() throws IOException {
        for (RawPeer socket : sockets) {
            socket.close();
        }
        hub.close();
    }

    private Ends connect(int secret) throws Exception {
        RawPeer peer = new RawPeer(address);
        sockets.add(peer);
        peer.send(peer.actThree(secret(secret), secret(2).publicKey()));
        Ends ends = new Ends(peer, next(opened));
        isHeard(ends, 0);
        return ends;
    }

    private void isHeard(Ends ends, int weight) throws Exception {
        ends.peer.send(ends.peer.frame(new Ping(weight, 0)));
        assertThat(next(messages)).isEqualTo(new Ping(weight, 0));
    }

    private void giveWay(int strangers) throws Exception {
        for (int i = 0; i < strangers; i++) {
            assertThat(next(closed)).isEqualTo(GAVE_WAY);
        }
        assertThat(hub.strangersBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void halfFramesCount() throws Exception {
        Ends partner = connect(WITH_CHANNEL);
        Ends newcomer = connect(4);
        byte[] frame = partner.peer.frame(new Ping(1, 65_000));
        partner.peer.send(Arrays.copyOf(frame, frame.length - 1));
        isHeard(newcomer, 1_000);
        for (int i = 0; i < 12; i++) {
            RawPeer greedy = connect(10 + i).peer;
            greedy.send(Arrays.copyOf(greedy.frame(new Ping(0, LONG)), LONG));
        }
        giveWay(12 - LIMIT / LONG);
        partner.peer.send(new byte[] {frame[frame.length - 1]});
        assertThat(next(messages)).isEqualTo(new Ping(1, 65_000));
        isHeard(newcomer, 0);
    }

    @Test
    void messagesThatWaitOrAreKeptCountUntilTheConnectionEnds() throws Exception {
        connect(WITH_CHANNEL).atHub.keeps(10 * LIMIT);
        Ends first = connect(10);
        isHeard(first, LONG);
        for (int i = 0; i < 3; i++) {
            connect(11 + i).atHub.keeps(LONG);
        }
        assertThat(hub.strangersBytes()).isEqualTo(4 * LONG);
        isHeard(connect(20), LONG);
        giveWay(1);
        assertThat(first.peer.isClosed()).isTrue();
        sockets.getLast().close();
        assertThat(next(closed)).isNotEqualTo(GAVE_WAY);
        assertThat(hub.strangersBytes()).isEqualTo(3 * LONG);
    }

    /** Else the same coins, in one channel after the other, would buy any number of such places. */
    @Test
    void whoseLastChannelHasEndedCountsAsAStrangerAgain() throws Exception {
        Ends former = connect(WITH_CHANNEL);
        former.atHub.keeps(LONG);
        assertThat(hub.strangersBytes()).isZero();

        hasChannel = null;
        former.atHub.mayBeStrangerAgain();

        assertThat(hub.strangersBytes()).isEqualTo(LONG);
        former.atHub.keeps(LIMIT + 1);
        giveWay(1);
    }

    @Test
    void whatIsNotReadCountsAndWhatIsReadDoesNot() throws Exception {
        Ends partner = connect(WITH_CHANNEL);
        Ends reader = connect(4);
        Ends greedy = connect(10);
        // The sockets of both ends take some megabytes first.
        for (int i = 0; i < 300; i++) {
            partner.atHub.send(new Pong(LONG));
            greedy.atHub.send(new Pong(LONG));
        }
        giveWay(1);
        assertThat(greedy.atHub.isOpen()).isFalse();
        for (int i = 0; i < 20; i++) {
            reader.atHub.send(new Pong(LONG));
            assertThat(reader.peer.read()).isEqualTo(new Pong(LONG));
        }
        isHeard(partner, 0);
    }

    @Test
    void noMoreIsDeliveredOrReadThanIsLookedAt() throws Exception {
        Ends flooding = connect(10);
        Ends other = connect(WITH_CHANNEL);
        int weight = NoiseConnection.MAX_QUEUED_BYTES / 4;
        ByteArrayOutputStream flood = new ByteArrayOutputStream();
        for (int i = 0; i < 1_000; i++) {
            flood.write(flooding.peer.frame(new Ping(weight, 1_000 + i)));
        }
        Thread sender = Thread.ofVirtual().start(() -> {
            try {
                flooding.peer.send(flood.toByteArray());
            } catch (IOException cutOff) {
                closed.add(cutOff.toString());
            }
        });
        for (int i = 0; i < 1_000; i++) {
            assertThat(next(messages)).isEqualTo(new Ping(weight, 1_000 + i));
            if (i >= 3) {
                // Overtakes the rest of the flood, for which there is no room.
                isHeard(other, 0);
                flooding.atHub.queued(-weight);
            }
        }
        sender.join();
        assertThat(closed).as("the flood is several times the limit, and has waited at its sender").isEmpty();
    }
}
