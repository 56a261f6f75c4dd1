package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import javax.net.ssl.SSLSocket;
import lnhub.ops.TestAccess;
import lnhub.ops.api.TransportFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** What a stranger can make the REST port keep without ending any request. */
@Tag("proof")
@Isolated("it measures the heap")
@Timeout(200)
class StrangersBelowTheDoormanTest extends TransportFixture {
    /** Of 40 bytes each: several times what the kernel takes. */
    private static final int UPDATES = 500_000;

    private final Socket wire = new Socket();
    private SSLSocket stranger;

    @BeforeEach
    void come() throws Exception {
        wire.setSendBufferSize(1 << 16);
        wire.setSoLinger(true, 0);
        wire.setSoTimeout(60_000);
        wire.connect(server.restAddress());
        stranger = (SSLSocket) TestAccess.tls(folder).getSocketFactory()
                .createSocket(wire, "localhost", wire.getPort(), false);
        stranger.startHandshake();
    }

    @AfterEach
    void leave() throws Exception {
        wire.close();
    }

    /** In TLS 1.3 each further "handshake" is a KeyUpdate, which Java keeps as long as the connection. */
    @Test
    void whoChangesHisKeysWithoutEndIsHungUpOnThoughHeReads() {
        Thread.ofPlatform().daemon().start(() ->
                catchIOException(() -> wire.getInputStream().transferTo(OutputStream.nullOutputStream())));
        byte[] keepsHimFromBeingIdle = "GET /none HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        assertThatIOException().isThrownBy(() -> {
            for (int count = 0; count < UPDATES; count++) {
                stranger.startHandshake();
                if (count % 100 == 0) {
                    stranger.getOutputStream().write(keepsHimFromBeingIdle);
                }
            }
        });
    }

    /** After his close_notify TLS takes nothing more, and Netty keeps for it all that comes. */
    @Test
    void whoSaysOnAfterHisGoodbyeIsHungUpOn() throws Exception {
        byte[] headOfARecord = {23, 3, 3, 0, 32};
        byte[] megabyte = new byte[1 << 20];
        stranger.shutdownOutput();
        assertThat(wire.isOutputShutdown()).isFalse();
        assertThatIOException().as("hung up on before 64 MB are kept").isThrownBy(() -> {
            wire.getOutputStream().write(headOfARecord);
            for (int count = 0; count < 64; count++) {
                wire.getOutputStream().write(megabyte);
            }
        });
    }

    /** Each counts as two bytes, and is three objects. */
    @Test
    void tinyHeadersThatNeverEndDoNotFillTheHeap() throws Exception {
        byte[] head = ("GET /v1/state HTTP/1.1\r\n" + "a:\r\n".repeat(32_000)).getBytes(StandardCharsets.US_ASCII);
        var sockets = TestAccess.tls(folder).getSocketFactory();
        List<Socket> his = new ArrayList<>();
        long before = heapMb();
        try {
            // The one thread reads the earlier ones while it shakes hands with the next.
            while (his.size() < Doorman.MAX_OF_ONE - 1) {
                his.add(sockets.createSocket(wire.getInetAddress(), wire.getPort()));
                catchIOException(() -> his.getLast().getOutputStream().write(head));
            }
            assertThat(heapMb() - before).as("megabytes of one address").isLessThan(64);
        } finally {
            for (Socket each : his) {
                each.close();
            }
        }
    }

    private static long heapMb() {
        // The serial collector leaves dead objects in three collections of four.
        return LongStream.range(0, 4).map(each -> {
            System.gc();
            return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
        }).min().orElseThrow();
    }

    /** Else a client with a pool sends its next request, with a good macaroon, into a connection that is closed. */
    @Test
    void whoIsHungUpOnForHisMacaroonIsToldSo() throws Exception {
        stranger.getOutputStream().write(("POST /v1/invoices HTTP/1.1\r\nHost: localhost\r\n"
                + "Grpc-Metadata-macaroon: 00\r\nContent-Length: 2\r\n\r\n{}").getBytes(StandardCharsets.US_ASCII));
        assertThat(stranger.getInputStream().readAllBytes()).asString().containsIgnoringCase("connection: close");
    }

    @Test
    void whoShowsWhatIsNoMacaroonIsNotAskedForHisBody() throws Exception {
        stranger.getOutputStream().write(("POST /v1/invoices HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n"
                + "Grpc-Metadata-macaroon: 00\r\nTransfer-Encoding: chunked\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
        assertThat(stranger.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 401");
    }
}
