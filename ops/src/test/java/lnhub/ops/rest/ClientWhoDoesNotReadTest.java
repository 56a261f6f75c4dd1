package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.api.ApiServer;
import lnhub.ops.api.Rpcs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The files of the page are no exchange that the next request would have to wait for. */
@Timeout(200)
class ClientWhoDoesNotReadTest {
    private static final int REQUESTS = 12_000;
    /** Padded only so that the kernel cannot take them all: what was written, the server has answered. */
    private static final byte[] REQUEST = ("GET /hub/page.css HTTP/1.1\r\nHost: localhost\r\nCookie: "
            + "x".repeat(5_000) + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);

    @TempDir
    private Path folder;

    @Test
    void isHungUpOnBeforeEightyMegabytesWaitForHim() throws Exception {
        try (ApiServer server = TestAccess.serve(new Rpcs(), folder);
                Socket socket = TestAccess.tls(folder).getSocketFactory()
                        .createSocket(server.restAddress().getAddress(), server.restAddress().getPort())) {
            socket.getOutputStream().write(("GET /hub/page.css HTTP/1.1\r\nGrpc-Metadata-macaroon: "
                    + ClientAccess.of(folder).macaroon().orElseThrow() + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            assertThatIOException().isThrownBy(() -> {
                for (int count = 0; count < REQUESTS; count++) {
                    socket.getOutputStream().write(REQUEST);
                }
            });
        }
    }
}
