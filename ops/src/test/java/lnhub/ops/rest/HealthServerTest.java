package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.ops.TestAccess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Probes as orchestrators and load balancers send them. */
@Timeout(60)
class HealthServerTest {
    private final AtomicBoolean ready = new AtomicBoolean();
    private HealthServer server;

    @BeforeEach
    void start() throws IOException {
        server = HealthServer.start(TestAccess.ANY_PORT, ready::get);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Socket connect() throws IOException {
        return new Socket(server.address().getAddress(), server.address().getPort());
    }

    private String ask(String line) throws IOException {
        try (Socket probe = connect()) {
            probe.getOutputStream().write((line + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new String(probe.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET /livez HTTP/1.1          | false | 200 OK
            GET /readyz HTTP/1.1         | false | 503 Service Unavailable
            GET /readyz HTTP/1.1         | true  | 200 OK
            GET /readyz?verbose HTTP/1.1 | true  | 200 OK
            OPTIONS /readyz HTTP/1.0     | true  | 200 OK
            GET /metrics HTTP/1.1        | true  | 404 Not Found
            GET / HTTP/1.1               | true  | 404 Not Found
            hello                        | true  | 400 Bad Request
            """)
    void theAnswerIsAStatusAndNothingElse(String request, boolean isReady, String status) throws IOException {
        ready.set(isReady);

        assertThat(ask(request)).isEqualTo("HTTP/1.1 " + status + "\r\ncontent-length: 0\r\nconnection: close\r\n\r\n");
    }

    @Test
    void idleConnectionsKeepNoProbeOutAndAreClosed() throws IOException {
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < HealthServer.MAX_CONNECTIONS + 10; i++) {
                idle.add(connect());
            }

            assertThat(ask("GET /livez HTTP/1.1")).startsWith("HTTP/1.1 200");
            assertThat(idle.getLast().getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void aPortThatIsTakenNamesTheSetting() {
        assertThatThrownBy(() -> HealthServer.start(server.address(), ready::get)).hasMessageContaining("hub.health");
    }
}
