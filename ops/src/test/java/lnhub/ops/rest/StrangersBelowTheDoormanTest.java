package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.net.ssl.SSLSocket;
import lnhub.ops.FakeNode;
import lnhub.ops.TestAccess;
import lnhub.ops.api.ApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a stranger can make the REST port keep without ending any request. */
@Timeout(200)
class StrangersBelowTheDoormanTest {
    /** Of 40 bytes each: several times what the kernel takes. */
    private static final int UPDATES = 500_000;

    private final Socket wire = new Socket();
    @TempDir
    private Path folder;
    private ApiServer server;
    private SSLSocket stranger;

    @BeforeEach
    void come() throws Exception {
        server = TestAccess.serve(new FakeNode(), folder);
        wire.setSendBufferSize(1 << 16);
        wire.setSoLinger(true, 0);
        wire.setSoTimeout(60_000);
        wire.connect(server.restAddress());
        stranger = (SSLSocket) TestAccess.tls(folder).getSocketFactory()
                .createSocket(wire, "localhost", wire.getPort(), true);
        stranger.startHandshake();
    }

    @AfterEach
    void leave() throws Exception {
        wire.close();
        server.close();
    }

    /** In TLS 1.3 each further "handshake" is a KeyUpdate that asks for one in return. */
    @Test
    void whoAsksForNewKeysAndDoesNotReadIsHungUpOn() {
        assertThatIOException().isThrownBy(() -> {
            for (int count = 0; count < UPDATES; count++) {
                stranger.startHandshake();
            }
        });
    }

    @Test
    void whoShowsWhatIsNoMacaroonIsNotAskedForHisBody() throws Exception {
        stranger.getOutputStream().write(("POST /v1/invoices HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n"
                + "Grpc-Metadata-macaroon: 00\r\nTransfer-Encoding: chunked\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
        assertThat(stranger.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 401");
    }
}
