package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.AcceptorApi.Request;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeNews;
import lnhub.ops.FakeNode;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.api.ApiServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams over web sockets, as tools in browsers follow them. */
@Timeout(60)
class WebSocketsTest {
    private static final int GOODBYE = 1_000;

    @TempDir
    private Path folder;
    private final FakeNode node = new FakeNode();
    private ApiServer server;
    private HttpClient client;
    private String macaroon;

    @BeforeEach
    void start() throws Exception {
        server = TestAccess.serve(node, folder);
        client = HttpClient.newBuilder().sslContext(TestAccess.tls(folder)).build();
        macaroon = ClientAccess.of(folder).macaroon().orElseThrow();
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        server.close();
    }

    /** What a client hears: messages, and at last the number that says how the socket was closed. */
    private static final class Ear implements WebSocket.Listener {
        private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
        private final StringBuilder message = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            message.append(text);
            if (last) {
                heard.add(message.toString());
                message.setLength(0);
            }
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            heard.add(status);
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable failure) {
            heard.add(failure);
        }

        Object next() throws InterruptedException {
            return heard.poll(50, TimeUnit.SECONDS);
        }

        JsonNode json() throws Exception {
            return new ObjectMapper().readTree((String) next());
        }
    }

    private WebSocket open(WebSocket.Builder as, String path, Ear ear) {
        return as.buildAsync(URI.create("wss://localhost:" + server.restAddress().getPort() + path), ear).join();
    }

    private WebSocket.Builder asAdmin() {
        return client.newWebSocketBuilder().header("Grpc-Metadata-macaroon", macaroon);
    }

    @Test
    void theFirstMessageIsTheRequestAndEachAnswerAMessage() throws Exception {
        Ear ear = new Ear();
        WebSocket socket = open(asAdmin(), "/v2/router/send?method=POST", ear);
        socket.sendText("{\"payment_request\":", false).join();
        socket.sendText("\"lnbcrt1\",\"fee_limit_sat\":\"10\"}", true).join();
        assertThat(ear.json().path("result").path("status").asText()).isEqualTo("IN_FLIGHT");
        assertThat(ear.json().path("result").path("status").asText()).isEqualTo("SUCCEEDED");
        assertThat(ear.next()).isEqualTo(GOODBYE);
        assertThat(node.last(NodeApi.SendPayment.class).feeLimitMsat()).isEqualTo(10_000);
    }

    /** The client says nothing: all that it wants stands in the address, and its macaroon where browsers can put it. */
    @Test
    void aBrowserFollowsWhatNeedsNoRequest() throws Exception {
        Ear ear = new Ear();
        String protocol = "Grpc-Metadata-Macaroon+" + macaroon;
        WebSocket socket = open(client.newWebSocketBuilder().subprotocols(protocol),
                "/v1/peers/subscribe?method=GET", ear);
        assertThat(socket.getSubprotocol()).isEqualTo(protocol);
        node.news().awaitListeners(1);
        node.news().tell(new NodeNews.PeerEvent(FakeNode.PEER, true));
        assertThat(ear.json().path("result").path("type").asText()).isEqualTo("PEER_ONLINE");
        socket.sendClose(GOODBYE, "").join();
        node.news().awaitListeners(0);
    }

    @Test
    void everyMessageIsARequestWhereTheCallTakesSeveral() throws Exception {
        Ear ear = new Ear();
        WebSocket socket = open(asAdmin(), "/v1/channels/acceptor?method=POST", ear);
        node.acceptors().program.get(50, TimeUnit.SECONDS).next(new Request(FakeNode.PEER, FakeNode.HASH,
                FakeNode.SECRET, 100_000, 5_000, 354, 1, 1_000, 1, 253, 144, 483, 1, true, false, false, false));
        String id = ear.json().path("result").path("pending_chan_id").asText();
        assertThat(Base64.getDecoder().decode(id)).isEqualTo(FakeNode.SECRET.toArray());
        for (boolean accept : new boolean[] {true, false, true}) {
            socket.sendText("{\"accept\":" + accept + ",\"pending_chan_id\":\"" + id + "\"}", true).join();
            assertThat(node.acceptors().answers.poll(50, TimeUnit.SECONDS).accept()).isEqualTo(accept);
        }
        socket.abort();
        node.acceptors().left.get(50, TimeUnit.SECONDS);
    }

    @Test
    void aSingleAnswerIsToldAsItIs() throws Exception {
        Ear ear = new Ear();
        open(asAdmin(), "/v1/getinfo", ear);
        assertThat(ear.json().path("identity_pubkey").asText()).isEqualTo(FakeNode.ID.toHex());
        assertThat(ear.next()).isEqualTo(GOODBYE);
    }

    private JsonNode refusal(WebSocket.Builder as, String path, String message) throws Exception {
        Ear ear = new Ear();
        WebSocket socket = open(as, path, ear);
        if (!message.isEmpty()) {
            socket.sendText(message, true);
        }
        JsonNode why = ear.json();
        assertThat(ear.next()).isEqualTo(GOODBYE);
        return why;
    }

    @Test
    void whatIsRefusedIsSaid() throws Exception {
        assertThat(refusal(client.newWebSocketBuilder(), "/v1/peers/subscribe", "")
                .path("error").path("message").asText()).isEqualTo("expected 1 macaroon, got 0");
        assertThat(refusal(asAdmin(), "/v1/cake", "").path("message").asText()).isEqualTo("Not Found");
        assertThat(refusal(asAdmin(), "/v2/router/send?method=POST", "{\"cake\":1}").path("code").asInt())
                .isEqualTo(3);
        assertThat(refusal(asAdmin(), "/v2/router/send?method=POST", "{\"dest\":\"eA==\"}")
                .path("error").path("message").asText()).contains("dest must be");
        assertThat(refusal(asAdmin(), "/v1/channels/acceptor?method=POST", "{\"accept\":").path("code").asInt())
                .isEqualTo(3);
        node.acceptors().left.get(50, TimeUnit.SECONDS);
    }

    /** The socket is closed, as to whoever else breaks the rules. */
    @Test
    void whoShowsNoMacaroonIsNotListenedToForLong() throws Exception {
        Ear ear = new Ear();
        WebSocket socket = open(client.newWebSocketBuilder(), "/v2/router/send?method=POST", ear);
        socket.sendText("{\"payment_request\":\"" + "x".repeat(10_000) + "\"}", true);
        assertThat(ear.next()).isNotEqualTo(GOODBYE).isNotInstanceOf(String.class);
        assertThat(node.asked).isEmpty();
    }
}
