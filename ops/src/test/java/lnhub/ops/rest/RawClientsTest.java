package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.api.TransportFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients of the REST API can send that no library would. */
@Tag("proof")
@Timeout(100)
class RawClientsTest extends TransportFixture {
    private SSLContext tls;
    private String macaroon;

    @BeforeEach
    void start() throws Exception {
        macaroon = "Grpc-Metadata-macaroon: " + ClientAccess.of(folder).macaroon().orElseThrow() + "\r\n";
        tls = TestAccess.tls(folder);
    }

    /** @return the first line of the answer */
    private String status(String request) throws IOException {
        try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(server.restAddress().getAddress(),
                server.restAddress().getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
        }
    }

    private static String post(String path, String headers, String body) {
        return "POST " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "Content-Length: " + body.length()
                + "\r\n\r\n" + body;
    }

    /** To read it would take hours of the thread that all clients share. */
    @Test
    void aNumberThatNeverEndsIsRefused() throws Exception {
        for (String number : new String[] {"1e600000000", "\"1e600000000\"", "-1.5E+99999"}) {
            assertThat(status(post("/v1/switch", macaroon, "{\"start_time\":" + number + "}"))).contains("400");
        }
        assertThat(status(post("/v1/switch", macaroon, "{\"start_time\":1e3}"))).contains("200");
    }

    /** Before it has sent the rest of what it announces. */
    @Test
    void whoShowsNoMacaroonIsNotReadOn() throws Exception {
        assertThat(status("POST /v1/invoices HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n{"))
                .contains("401");
    }

    @Test
    void whatCannotBeReadIsRefusedAndNotHalfDone() throws Exception {
        String headers = macaroon + "Cookie: " + "x".repeat(70_000) + "\r\n";
        assertThat(status(post("/v1/invoices", headers, "{\"value\":\"5\"}"))).contains("400");
        assertThat(received).isEmpty();
        assertThat(status("GET /v1/payreq/100%zz HTTP/1.1\r\nHost: localhost\r\n\r\n")).contains("400");
    }

    /** The parser takes more for a number than JSON does, and reads it before anybody looks at the macaroon. */
    @ParameterizedTest
    @ValueSource(strings = {"\"+1e600000000\"", "\".1e600000000\"", "'1e600000000'", "\"\\u0031e600000000\"",
        "\"1\\u0065600000000\"", "\"\\u0661e600000000\""})
    void nobodyCanStopTheThreadOfAllClients(String number) throws Exception {
        assertThat(status(post("/v1/switch", macaroon, "{\"start_time\":" + number + "}")))
                .contains("400");
    }

    /** Some seconds for each, where digits are read one group after the other. */
    @Test
    void aNumberOfAMillionDigitsIsRefused() throws Exception {
        assertThat(status(post("/v1/switch", macaroon, "{\"start_time\":\"" + "9".repeat(1_000_000) + "\"}")))
                .contains("400");
    }

    /** Connections that say nothing cost a stranger nothing. */
    @Test
    void oneClientCannotTakeAllConnections() throws Exception {
        InetSocketAddress rest = server.restAddress();
        InetAddress other = InetAddress.getByName("127.0.0.2");
        List<Socket> silent = new ArrayList<>();
        try {
            for (int count = 0; count <= Doorman.MAX_CONNECTIONS; count++) {
                silent.add(new Socket(rest.getAddress(), rest.getPort(), other, 0));
            }
            assertThat(silent.getLast().getInputStream().read()).as("refused").isEqualTo(-1);
            assertThat(status("GET /v1/getinfo HTTP/1.1\r\nHost: localhost\r\n" + macaroon + "\r\n")).contains("200");
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }
}
