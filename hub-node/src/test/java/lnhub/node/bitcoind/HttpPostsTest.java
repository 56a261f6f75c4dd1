package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server that does only what the test does. */
@Timeout(120)
class HttpPostsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final byte[] CALL = {'{', '}'};

    private final ServerSocket server = new ServerSocket(0, 4, InetAddress.getLoopbackAddress());

    HttpPostsTest() throws IOException {
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private HttpPosts posts(Duration silence) {
        return new HttpPosts(URI.create("http://127.0.0.1:" + server.getLocalPort()), silence, 4);
    }

    private static FutureTask<HttpPosts.Answer> post(HttpPosts posts) {
        FutureTask<HttpPosts.Answer> answer = new FutureTask<>(() -> posts.post("Basic x", CALL, Duration.ZERO));
        Thread.ofPlatform().start(answer);
        return answer;
    }

    private Socket called() throws IOException {
        Socket client = server.accept();
        int last;
        do {
            last = client.getInputStream().read();
        } while (last != '}' && last >= 0);
        return client;
    }

    private HttpPosts.Answer answered(String answer) throws Exception {
        FutureTask<HttpPosts.Answer> asked = post(posts(PATIENCE));
        try (Socket client = called()) {
            client.getOutputStream().write(("HTTP/1.1 " + answer).getBytes(StandardCharsets.US_ASCII));
        }
        return asked.get();
    }

    @Test
    void aRequestThatIsNotTakenTimesOut() {
        assertThatThrownBy(() -> posts(Duration.ofSeconds(1)).post("Basic x", new byte[64 << 20], PATIENCE))
                .isInstanceOf(SocketTimeoutException.class);
    }

    /** A second attempt would find nobody who answers. */
    @Test
    void nothingIsSentTwice() throws IOException {
        FutureTask<HttpPosts.Answer> asked = post(posts(PATIENCE));
        called().close();
        assertThatThrownBy(asked::get).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void whatIsUnderWayEndsWithIt() throws IOException {
        HttpPosts posts = posts(PATIENCE);
        FutureTask<HttpPosts.Answer> asked = post(posts);
        try (Socket client = called()) {
            posts.close();
            assertThatThrownBy(asked::get).hasCauseInstanceOf(IOException.class);
            assertThat(client.getInputStream().read()).isNegative();
        }
    }

    @Test
    void errorsHaveTheirStatusAndTheirWords() throws Exception {
        assertThat(answered("401 Unauthorized\r\nContent-Length: 0\r\n\r\n").status()).isEqualTo(401);
        HttpPosts.Answer error = answered("500 Error\r\nConnection: close\r\nContent-Length: 2\r\n\r\n{}");
        assertThat(error.status()).isEqualTo(500);
        assertThat(error.body()).isEqualTo(CALL);
    }

    @Test
    void noMoreIsReadThanIsAllowedAndNoLessThanWasPromised() throws Exception {
        assertThat(answered("200 OK\r\nConnection: close\r\nContent-Length: 5\r\n\r\n12345").isTooLong()).isTrue();
        assertThatThrownBy(() -> answered("200 OK\r\nContent-Ty")).hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> answered("200 OK\r\nConnection: close\r\n\r\n12345"))
                .hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> answered("200 OK\r\nConnection: close\r\nContent-Length: 4\r\n\r\n12"))
                .hasCauseInstanceOf(IOException.class);
    }
}
