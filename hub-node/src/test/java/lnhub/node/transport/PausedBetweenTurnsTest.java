package lnhub.node.transport;

import static lnhub.node.transport.RecordingPeer.SETTINGS;
import static lnhub.node.transport.RecordingPeer.secret;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.node.transport.NoiseConnection.Opener;
import lnhub.protocol.crypto.NoiseHandshake;
import lnhub.protocol.crypto.TransportCipher;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.Ping;
import org.junit.jupiter.api.Test;

/** Without epoll, as on arm64: there Netty stops reading in a later turn, whatever was asked of it meanwhile. */
class PausedBetweenTurnsTest {
    @Test
    void aPeerIsHeardAgainWhoWasPausedJustAfterRoomWasMadeForHim() throws Exception {
        var initiator = new NoiseHandshake.Initiator(secret(1), secret(2).publicKey(), secret(3));
        var responder = new NoiseHandshake.Responder(secret(2), secret(4));
        initiator.readActTwo(responder.actTwo(initiator.actOne()));
        var established = responder.readActThree(initiator.actThree());
        EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try (RecordingPeer hub = new RecordingPeer(2, SETTINGS);
                ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SocketChannel socket = SocketChannel.open(port.getLocalSocketAddress());
                Socket peer = port.accept()) {
            Channel channel = new NioSocketChannel(socket);
            NoiseConnection connection = new NoiseConnection(channel, established, Opener.PEER, SETTINGS);
            connection.deliverTo(hub.opened(connection), () -> { }, new StrangersMemory(1 << 20, 1, () -> 0),
                    new StrangersMemory(1 << 20, 1, () -> 0));
            thread.register(channel.pipeline().addLast(connection).channel()).sync();
            connection.queued(NoiseConnection.MAX_QUEUED_BYTES);

            // The actor takes a message out of a full mailbox and finds that it is one too many for the channels.
            CompletableFuture<Void> busy = new CompletableFuture<>();
            thread.execute(busy::join);
            connection.queued(-NoiseConnection.MAX_QUEUED_BYTES);
            connection.pauseReading();
            busy.complete(null);
            connection.resumeReading();
            thread.submit(() -> { }).sync();

            peer.getOutputStream().write(frame(initiator.established().cipher(), new Ping(1, 0)));
            assertThat(hub.messages.poll(10, TimeUnit.SECONDS)).isEqualTo(new Ping(1, 0));
        } finally {
            thread.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
        }
    }

    private static byte[] frame(TransportCipher cipher, Ping ping) {
        byte[] frame = new byte[100];
        return Arrays.copyOf(frame, cipher.encrypt(MessageCodec.encode(ping), frame, 0));
    }
}
