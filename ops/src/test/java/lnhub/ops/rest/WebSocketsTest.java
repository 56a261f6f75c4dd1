package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Base64;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.api.Rpcs;
import lnhub.ops.api.TransportFixture;
import lnhub.ops.lnrpc.ChannelAcceptRequest;
import lnhub.ops.lnrpc.ChannelAcceptResponse;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.PeerEvent;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.SendPaymentRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Streams over web sockets, as tools in browsers follow them. */
@Timeout(60)
class WebSocketsTest extends TransportFixture {
    private static final int GOODBYE = 1_000;
    private static final ByteString PENDING_ID = ByteString.copyFromUtf8("pending");

    private final BlockingQueue<SendPaymentRequest> payments = new LinkedBlockingQueue<>();
    private final BlockingQueue<ChannelAcceptResponse> acceptorAnswers = new LinkedBlockingQueue<>();
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private HttpClient client;
    private String macaroon;

    @Override
    protected void stub(Rpcs rpcs) {
        rpcs.immediate(LightningGrpc.getGetInfoMethod(), _ -> GetInfoResponse.newBuilder().setAlias("hub").build())
                .streaming(RouterGrpc.getSendPaymentV2Method(), (request, caller) -> {
                    payments.add(request);
                    caller.onNext(Payment.newBuilder().setStatus(Payment.PaymentStatus.IN_FLIGHT).build());
                    caller.onNext(Payment.newBuilder().setStatus(Payment.PaymentStatus.SUCCEEDED).build());
                    caller.onCompleted();
                })
                .streaming(LightningGrpc.getOpenChannelMethod(), (_, caller) ->
                        caller.onError(Status.INVALID_ARGUMENT.withDescription("no peer").asRuntimeException()))
                .streaming(LightningGrpc.getSubscribePeerEventsMethod(), (_, caller) ->
                        sendAndStayOpen(caller, PeerEvent.getDefaultInstance()))
                .bidirectional(LightningGrpc.getChannelAcceptorMethod(), caller -> {
                    sendAndStayOpen(caller, ChannelAcceptRequest.newBuilder().setPendingChanId(PENDING_ID).build());
                    return reading(acceptorAnswers::add);
                });
    }

    private <A> void sendAndStayOpen(StreamObserver<A> caller, A message) {
        ((ServerCallStreamObserver<A>) caller).setOnCancelHandler(cancelled::countDown);
        caller.onNext(message);
    }

    @BeforeEach
    void start() throws Exception {
        client = HttpClient.newBuilder().sslContext(TestAccess.tls(folder)).build();
        macaroon = ClientAccess.of(folder).macaroon().orElseThrow();
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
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
        assertThat(payments).containsExactly(
                SendPaymentRequest.newBuilder().setPaymentRequest("lnbcrt1").setFeeLimitSat(10).build());
    }

    /** The client says nothing: all that it wants stands in the address, and its macaroon where browsers can put it. */
    @Test
    void aBrowserFollowsWhatNeedsNoRequest() throws Exception {
        Ear ear = new Ear();
        String protocol = "Grpc-Metadata-Macaroon+" + macaroon;
        WebSocket socket = open(client.newWebSocketBuilder().subprotocols(protocol),
                "/v1/peers/subscribe?method=GET", ear);
        assertThat(socket.getSubprotocol()).isEqualTo(protocol);
        assertThat(ear.json().path("result").path("type").asText()).isEqualTo("PEER_ONLINE");
        socket.sendClose(GOODBYE, "").join();
        cancelled.await();
    }

    @Test
    void everyMessageIsARequestWhereTheCallTakesSeveral() throws Exception {
        Ear ear = new Ear();
        WebSocket socket = open(asAdmin(), "/v1/channels/acceptor?method=POST", ear);
        String id = ear.json().path("result").path("pending_chan_id").asText();
        assertThat(Base64.getDecoder().decode(id)).isEqualTo(PENDING_ID.toByteArray());
        for (boolean accept : new boolean[] {true, false, true}) {
            socket.sendText("{\"accept\":" + accept + ",\"pending_chan_id\":\"" + id + "\"}", true).join();
            assertThat(acceptorAnswers.take().getAccept()).isEqualTo(accept);
        }
        socket.abort();
        cancelled.await();
    }

    @Test
    void aSingleAnswerIsToldAsItIs() throws Exception {
        Ear ear = new Ear();
        open(asAdmin(), "/v1/getinfo", ear);
        assertThat(ear.json().path("alias").asText()).isEqualTo("hub");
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
        assertThat(refusal(asAdmin(), "/v1/channels/stream?method=POST", "{}")
                .path("error").path("message").asText()).isEqualTo("no peer");
    }

    @Test
    void aMessageThatIsNoJsonEndsACallThatTakesSeveral() throws Exception {
        Ear ear = new Ear();
        WebSocket socket = open(asAdmin(), "/v1/channels/acceptor?method=POST", ear);
        assertThat(ear.json().has("result")).isTrue();
        socket.sendText("{\"accept\":", true);
        assertThat(ear.json().path("code").asInt()).isEqualTo(3);
        assertThat(ear.next()).isEqualTo(GOODBYE);
        cancelled.await();
    }

    /** The socket is closed, as to whoever else breaks the rules. */
    @Test
    void whoShowsNoMacaroonIsNotListenedToForLong() throws Exception {
        Ear ear = new Ear();
        WebSocket socket = open(client.newWebSocketBuilder(), "/v2/router/send?method=POST", ear);
        socket.sendText("{\"payment_request\":\"" + "x".repeat(10_000) + "\"}", true);
        assertThat(ear.next()).isNotEqualTo(GOODBYE).isNotInstanceOf(String.class);
        assertThat(payments).isEmpty();
    }
}
