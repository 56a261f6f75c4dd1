package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import lnhub.ops.access.AccessCheck;
import org.junit.jupiter.api.Test;

/** He resets his connection and comes again from the same port, while another thread still reads what he has sent. */
class StrangerFromTheSamePortTest {
    private static final SocketAddress HIS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000);
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    /** HEADERS of stream 1. */
    private static final String A_FORMAT_AS_A_NAME = "\0\0\017\1\4\0\0\0\1" + "\0\013A%50000000%\1x";

    private final Strangers strangers = new Strangers(new AccessCheck(null), Runnable::run);

    @Test
    void whatIsRefusedDoesNotReachGrpc() {
        assertThat(passes(connect(), A_FORMAT_AS_A_NAME)).isFalse();
    }

    @Test
    void norOnceHisNextConnectionHasTheSameEnds() {
        EmbeddedChannel first = connect();
        connect();
        assertThat(passes(first, A_FORMAT_AS_A_NAME)).isFalse();
    }

    @Test
    void theRoomOfThoseWhoLeaveIsFreeOnlyWhenTheirThreadHasClosedThem() {
        List<EmbeddedChannel> leaving = List.of(socket(), socket(), socket());
        leaving.forEach(each -> strangers.connected(each).orElseThrow().calls(50 << 20));
        assertThat(strangers.connected(socket()).orElseThrow().mayStay()).isFalse();
        leaving.forEach(EmbeddedChannel::runPendingTasks);
        assertThat(strangers.connected(socket()).orElseThrow().mayStay()).isTrue();
    }

    private static EmbeddedChannel socket() {
        return new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return HIS;
            }
        };
    }

    private EmbeddedChannel connect() {
        EmbeddedChannel socket = socket();
        socket.pipeline().addLast(new StrangersFrames(strangers.connected(socket).orElseThrow()));
        assertThat(passes(socket, PREFACE)).isTrue();
        return socket;
    }

    private static boolean passes(EmbeddedChannel socket, String said) {
        socket.pipeline().fireChannelRead(Unpooled.copiedBuffer(said, StandardCharsets.ISO_8859_1));
        return socket.releaseInbound();
    }
}
