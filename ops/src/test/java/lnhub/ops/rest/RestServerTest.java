package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import lnhub.actors.api.Refused;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.api.Rpcs;
import lnhub.ops.api.TransportFixture;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.MetricsResponse;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.ChannelGraph;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.PeerEvent;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendCoinsResponse;
import lnhub.ops.routerrpc.RouterGrpc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The REST API over real HTTP and TLS, as lnd's tools use it. */
@Timeout(60)
class RestServerTest extends TransportFixture {
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private HttpClient client;

    @Override
    protected void stub(Rpcs rpcs) {
        rpcs.immediate(LightningGrpc.getDescribeGraphMethod(), _ -> ChannelGraph.newBuilder()
                        .addEdges(ChannelEdge.newBuilder().setChannelId(-1)).build())
                .immediate(LightningGrpc.getLookupInvoiceMethod(), request -> {
                    if (!request.getRHashStr().equals("cafe")) {
                        throw new Refused(Refused.Code.NOT_FOUND, "unable to locate invoice");
                    }
                    return Invoice.newBuilder().setRHash(ByteString.fromHex("cafe"))
                            .setState(Invoice.InvoiceState.SETTLED).build();
                })
                .immediate(HubGrpc.getMetricsMethod(),
                        _ -> MetricsResponse.newBuilder().setText("hub_chain_height 250.0\n").build())
                .streaming(RouterGrpc.getSendPaymentV2Method(), (_, caller) -> {
                    caller.onNext(Payment.newBuilder().setStatus(Payment.PaymentStatus.IN_FLIGHT).build());
                    caller.onNext(Payment.newBuilder().setStatus(Payment.PaymentStatus.SUCCEEDED).build());
                    caller.onCompleted();
                })
                .streaming(LightningGrpc.getOpenChannelMethod(), (_, caller) ->
                        caller.onError(Status.INVALID_ARGUMENT.withDescription("no peer").asRuntimeException()))
                .streaming(LightningGrpc.getSubscribePeerEventsMethod(), (_, caller) -> {
                    ((ServerCallStreamObserver<PeerEvent>) caller).setOnCancelHandler(cancelled::countDown);
                    caller.onNext(PeerEvent.getDefaultInstance());
                });
    }

    @BeforeEach
    void start() throws Exception {
        client = HttpClient.newBuilder().sslContext(TestAccess.tls(folder)).build();
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("https://localhost:" + server.restAddress().getPort() + path))
                .timeout(Duration.ofSeconds(50));
    }

    private HttpRequest.Builder asAdmin(String path) throws Exception {
        return to(path).header("Grpc-Metadata-macaroon", ClientAccess.of(folder).macaroon().orElseThrow());
    }

    private JsonNode answer(int status, HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return new ObjectMapper().readTree(response.body());
    }

    private static HttpRequest.BodyPublisher body(String json) {
        return HttpRequest.BodyPublishers.ofString(json);
    }

    @Test
    void answersAsLndsGatewayDoes() throws Exception {
        JsonNode edge = answer(200, asAdmin("/v1/graph")).path("edges").path(0);
        assertThat(edge.path("channel_id").textValue()).isEqualTo("18446744073709551615");
        assertThat(edge.path("node2_policy").isNull()).isTrue();
        assertThat(answer(200, asAdmin("/v1/channels")).path("channels")).hasToString("[]");
        JsonNode invoice = answer(200, asAdmin("/v1/invoice/cafe"));
        assertThat(invoice.path("r_hash").asText()).isEqualTo("yv4=");
        assertThat(invoice.path("state").asText()).isEqualTo("SETTLED");
    }

    /** The query of a POST is not read. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET /v1/channels?active_only=true | '' | lnrpc.Lightning/ListChannels | active_only: true
        POST /v1/invoices | {"value":"5","memo":"tea"} | lnrpc.Lightning/AddInvoice | value: 5 memo: "tea"
        POST /v1/switch | '' | lnrpc.Lightning/ForwardingHistory | ''
        DELETE /v1/channels/ef01/1?force=true | '' | lnrpc.Lightning/CloseChannel \
            | channel_point { funding_txid_str: "ef01" output_index: 1 } force: true
        POST /v2/invoices/hodl | {"hash":"eA==","value":"5"} | invoicesrpc.Invoices/AddHoldInvoice | hash: "x" value: 5
        POST /v2/invoices/cancel | {"payment_hash":"eA=="} | invoicesrpc.Invoices/CancelInvoice | payment_hash: "x"
        POST /v2/invoices/settle | {"preimage":"eA=="} | invoicesrpc.Invoices/SettleInvoice | preimage: "x"
        GET /v1/aliases/list | '' | lnrpc.Lightning/ListAliases | ''
        POST /v1/custommessage | {"type":42069} | lnrpc.Lightning/SendCustomMessage | type: 42069
        GET /v2/hub/pendingclaims | '' | hubrpc.Hub/PendingClaims | ''
        POST /v2/hub/sendcoins | {"payment":{"amount":"5"},"request_id":"rent"} | hubrpc.Hub/SendCoins \
            | payment { amount: 5 } request_id: "rent"
        POST /v2/hub/sendcoins?request_id=rent | {} | hubrpc.Hub/SendCoins | ''
        POST /v2/hub/sendmany | {"payment":{"AddrToAmount":{"a":"5"}},"request_id":"wages"} | hubrpc.Hub/SendMany \
            | payment { AddrToAmount { key: "a" value: 5 } } request_id: "wages"
        GET /hub/overview | '' | hubrpc.Page/Overview | ''
        """)
    void aRouteCallsItsRpc(String route, String json, String rpc, String request) throws Exception {
        String[] verbAndPath = route.split(" ");
        assertThat(client.send(asAdmin(verbAndPath[1]).method(verbAndPath[0], body(json)).build(),
                HttpResponse.BodyHandlers.ofInputStream()).statusCode()).isEqualTo(200);
        assertThat(received).containsExactly(Received.of(rpc, request));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"memo":     | [     | 20000   | 400 | nested deeper than 64 levels
        {"memo":     | {"a": | 20000   | 400 | nested deeper than 64 levels
        {"r_hash":{" | x     | 50000   | 400 | Unterminated string
        {"memo":"    | x     | 1100000 | 413 | larger than 1048576 bytes
        """)
    void aRefusalIsShortAndNamesTheLimit(String start, String part, int times, int status, String cause)
            throws Exception {
        assertThat(answer(status, asAdmin("/v1/invoices").POST(body(start + part.repeat(times)))).path("message")
                .asText()).contains(cause).hasSizeLessThan(400);
        assertThat(answer(400, asAdmin("/v1/invoices").POST(body("{\"" + "x".repeat(50_000) + "\":1}")))
                .path("message").asText()).startsWith("Cannot find field").hasSizeLessThan(400);
    }

    @Test
    void aMacaroonIsNeededHereToo() throws Exception {
        assertThat(answer(200, to("/v1/state")).has("state")).isTrue();
        answer(401, to("/v2/hub/pendingclaims"));
        JsonNode refused = answer(401, to("/v1/getinfo"));
        assertThat(refused.path("code").asInt()).isEqualTo(16);
        assertThat(refused.path("message").asText()).isEqualTo("expected 1 macaroon, got 0");
        assertThat(refused.path("details").isArray()).isTrue();
    }

    /** It can send a macaroon in the header Authorization only, in older versions. */
    @Test
    void prometheusReadsTheMetrics() throws Exception {
        HttpResponse<String> metrics = client.send(to("/metrics").header("Authorization",
                "Bearer " + ClientAccess.of(folder).macaroon().orElseThrow()).build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(metrics.statusCode()).isEqualTo(200);
        assertThat(metrics.headers().firstValue("Content-Type")).hasValueSatisfying(type ->
                assertThat(type).startsWith("text/plain; version=0.0.4"));
        assertThat(metrics.body()).isEqualTo("hub_chain_height 250.0\n");
        assertThat(answer(401, to("/metrics")).path("message").asText()).isEqualTo("expected 1 macaroon, got 0");
    }

    @Test
    void thePageIsForEverybodyAndWhatItShowsIsNot() throws Exception {
        HttpResponse<String> page = client.send(to("/").build(), HttpResponse.BodyHandlers.ofString());
        assertThat(page.headers().firstValue("content-type")).contains("text/html; charset=utf-8");
        assertThat(page.body()).contains("hub/page.js");
        answer(401, to("/hub/overview"));
    }

    @Test
    void whatCannotBeUnderstoodIsSaid() throws Exception {
        assertThat(answer(404, asAdmin("/v1/cake")).path("message").asText()).isEqualTo("Not Found");
        assertThat(answer(501, asAdmin("/v1/channels/acceptor").POST(body("{}"))).path("message").asText())
                .contains("over a web socket");
        assertThat(answer(501, asAdmin("/v1/getdebuginfo")).path("message").asText())
                .contains("GetDebugInfo");
        assertThat(answer(400, asAdmin("/v1/channels?active_only=perhaps")).path("message").asText())
                .contains("active_only cannot be");
        answer(400, asAdmin("/v1/invoices").POST(body("{\"value\":")));
        answer(400, asAdmin("/v1/invoices").POST(body("{\"cake\":1}")));
        assertThat(answer(404, asAdmin("/v1/invoice/00")).path("message").asText())
                .isEqualTo("unable to locate invoice");
    }

    @Test
    void aStreamIsALineForEachUpdate() throws Exception {
        HttpResponse<Stream<String>> response = client.send(
                asAdmin("/v2/router/send").POST(body("{}")).build(), HttpResponse.BodyHandlers.ofLines());
        List<String> lines = response.body().toList();
        assertThat(lines).hasSize(2);
        assertThat(new ObjectMapper().readTree(lines.getLast()).path("result").path("status").asText())
                .isEqualTo("SUCCEEDED");
        JsonNode failed = answer(400, asAdmin("/v1/channels/stream").POST(body("{}")));
        assertThat(failed.path("error").path("message").asText()).isEqualTo("no peer");
    }

    /** It has neither asked for more nor said goodbye. */
    @Test
    void aClientThatGoesAwayEndsItsStream() throws Exception {
        HttpResponse<InputStream> response = client.send(asAdmin("/v1/peers/subscribe").build(),
                HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.body().read()).isEqualTo('{');
        response.body().close();
        assertThat(cancelled.await(50, TimeUnit.SECONDS)).isTrue();
    }

    /** HTTP clients repeat by themselves what is unavailable (503), and would pay twice. */
    @Test
    void whatANodeLeavesUnansweredWhenItStopsIsNotCalledUnavailable() throws Exception {
        CompletableFuture<Void> asked = new CompletableFuture<>();
        ServerServiceDefinition silent = new LightningGrpc.LightningImplBase() {
            @Override
            public void sendCoins(SendCoinsRequest request, StreamObserver<SendCoinsResponse> caller) {
                asked.complete(null);
            }
        }.bindService();
        String name = InProcessServerBuilder.generateName();
        Server behind = InProcessServerBuilder.forName(name).addService(silent).build().start();
        ManagedChannel calls = InProcessChannelBuilder.forName(name).build();
        asked.thenRunAsync(calls::shutdownNow);
        try (RestServer gateway = RestServer.start(TestAccess.ANY_PORT,
                TestAccess.open(folder, "seed", new TestAccess.Ids()), List.of(silent), calls, 1_000)) {
            URI address = URI.create("https://localhost:" + gateway.address().getPort() + "/v1/transactions");
            assertThat(answer(504, asAdmin("/").uri(address).POST(body("{\"addr\":\"bcrt1qx\",\"amount\":\"5\"}")))
                    .path("message").asText()).contains("may be done all the same");
        } finally {
            behind.shutdownNow();
        }
    }
}
