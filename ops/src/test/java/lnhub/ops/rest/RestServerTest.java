package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.PeerMessage;
import lnhub.actors.api.TransactionApi;
import lnhub.ops.FakeNode;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.api.ApiServer;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendCoinsResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The REST API over real HTTP and TLS, as lnd's tools use it. */
@Timeout(60)
class RestServerTest {
    private static final String PAY = "{\"payment_request\":\"lnbcrt1\",\"fee_limit_sat\":\"10\"}";

    @TempDir
    private Path folder;
    private final FakeNode node = new FakeNode();
    private ApiServer server;
    private HttpClient client;

    @BeforeEach
    void start() throws Exception {
        server = TestAccess.serve(node, folder);
        client = HttpClient.newBuilder().sslContext(TestAccess.tls(folder)).build();
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        server.close();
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
        assertThat(answer(200, asAdmin("/v1/getinfo")).path("identity_pubkey").asText())
                .isEqualTo(FakeNode.ID.toHex());
        JsonNode channel = answer(200, asAdmin("/v1/channels?active_only=true")).path("channels").path(0);
        assertThat(channel.path("chan_id").asText()).isEqualTo(Long.toString(FakeNode.SCID.value()));
        assertThat(answer(200, asAdmin("/v1/graph")).path("edges").path(0).path("node2_policy").isNull()).isTrue();
        assertThat(answer(200, asAdmin("/v1/channels?inactive_only=true")).path("channels")).isEmpty();
        JsonNode invoice = answer(200, asAdmin("/v1/invoices").POST(body("{\"value\":\"5\",\"memo\":\"tea\"}")));
        assertThat(Base64.getDecoder().decode(invoice.path("r_hash").asText())).isEqualTo(FakeNode.HASH.toArray());
        assertThat(node.last(NodeApi.AddInvoice.class).amountMsat()).isEqualTo(5_000);
        assertThat(answer(200, asAdmin("/v1/invoice/" + FakeNode.HASH.toHex())).path("state").asText())
                .isEqualTo("SETTLED");
        assertThat(answer(200, asAdmin("/v1/switch").POST(body(""))).path("forwarding_events")).isNotEmpty();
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
    void holdInvoicesHaveTheirPaths() throws Exception {
        String hash = Base64.getEncoder().encodeToString(FakeNode.HASH.toArray());
        assertThat(answer(200, asAdmin("/v2/invoices/hodl").POST(body("{\"hash\":\"" + hash + "\",\"value\":\"5\"}")))
                .path("add_index").asText()).isEqualTo("4");
        answer(200, asAdmin("/v2/invoices/cancel").POST(body("{\"payment_hash\":\"" + hash + "\"}")));
        assertThat(answer(404, asAdmin("/v2/invoices/settle").POST(body("{\"preimage\":\"" + hash + "\"}")))
                .path("message").asText()).isEqualTo("unable to locate invoice");
    }

    @Test
    void programsBesideTheNodeHaveTheirPaths() throws Exception {
        assertThat(answer(200, asAdmin("/v1/aliases/list")).path("alias_maps").path(0).path("base_scid").asText())
                .isEqualTo(Long.toString(FakeNode.SCID.value()));
        String peer = Base64.getEncoder().encodeToString(FakeNode.PEER.toArray());
        answer(200, asAdmin("/v1/custommessage").POST(body("{\"peer\":\"" + peer + "\",\"type\":42069}")));
        assertThat(node.last(PeerMessage.class).type()).isEqualTo(42_069);
    }

    /** Who was not told what became of a payment can ask again here, too. */
    @Test
    void whatLndLacksHasPathsOfItsOwn() throws Exception {
        answer(200, asAdmin("/v2/hub/sendcoins").POST(body(
                "{\"payment\":{\"addr\":\"bcrt1qx\",\"amount\":\"5\"},\"request_id\":\"rent\"}")));
        assertThat(node.last(NodeApi.SendCoins.class).requestId()).isEqualTo("rent");
        answer(200, asAdmin("/v2/hub/sendmany").POST(body(
                "{\"payment\":{\"AddrToAmount\":{\"bcrt1qx\":\"5\"}},\"request_id\":\"wages\"}")));
        assertThat(node.last(TransactionApi.SendMany.class).requestId()).isEqualTo("wages");
        assertThat(answer(200, asAdmin("/v2/hub/pendingclaims")).path("pending_claims").path(0).path("waits_for")
                .asText()).isEqualTo("MATURITY");
        answer(401, to("/v2/hub/pendingclaims"));
    }

    /** A variable that was not set, or a name in the address, where it is not read: repeated, it would pay again. */
    @Test
    void whoMeansToNameAPaymentAndHasNotPaysNothing() throws Exception {
        String one = "{\"payment\":{\"addr\":\"bcrt1qx\",\"amount\":\"5\"}";
        String several = "{\"payment\":{\"AddrToAmount\":{\"bcrt1qx\":\"5\"}}";
        answer(400, asAdmin("/v2/hub/sendcoins").POST(body(one + ",\"request_id\":\"\"}")));
        answer(400, asAdmin("/v2/hub/sendcoins?request_id=rent").POST(body(one + "}")));
        assertThat(answer(400, asAdmin("/v2/hub/sendmany").POST(body(several + "}"))).path("message").asText())
                .contains("nothing was paid", "request_id");
    }

    @Test
    void aMacaroonIsNeededHereToo() throws Exception {
        assertThat(answer(200, to("/v1/state")).path("state").asText()).isEqualTo("RPC_ACTIVE");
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
        assertThat(metrics.body()).contains("\nhub_chain_height 250.0\n");
        assertThat(answer(401, to("/metrics")).path("message").asText()).isEqualTo("expected 1 macaroon, got 0");
    }

    @Test
    void thePageIsForEverybodyAndWhatItShowsIsNot() throws Exception {
        HttpResponse<String> page = client.send(to("/").build(), HttpResponse.BodyHandlers.ofString());
        assertThat(page.headers().firstValue("content-type")).contains("text/html; charset=utf-8");
        assertThat(page.body()).contains("hub/page.js");
        answer(401, to("/hub/overview"));
        assertThat(answer(200, asAdmin("/hub/overview")).path("network").asText()).isEqualTo("regtest");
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
        answer(404, asAdmin("/v1/invoice/" + "00".repeat(32)));
    }

    @Test
    void aStreamIsALineForEachUpdate() throws Exception {
        HttpResponse<Stream<String>> response = client.send(
                asAdmin("/v2/router/send").POST(body(PAY)).build(), HttpResponse.BodyHandlers.ofLines());
        List<String> lines = response.body().toList();
        assertThat(lines).hasSize(2);
        assertThat(new ObjectMapper().readTree(lines.getLast()).path("result").path("status").asText())
                .isEqualTo("SUCCEEDED");
        JsonNode failed = answer(400, asAdmin("/v2/router/send").POST(body("{\"dest\":\"eA==\"}")));
        assertThat(failed.path("error").path("message").asText()).contains("dest must be");
        assertThat(answer(200, asAdmin("/v1/channels/" + FakeNode.FUNDING_TEXT + "/1?force=true").DELETE()))
                .isNotNull();
        assertThat(node.last(NodeApi.CloseChannel.class).force()).isTrue();
    }

    /** It has neither asked for more nor said goodbye. */
    @Test
    void aClientThatGoesAwayEndsItsStream() throws Exception {
        node.paymentEnds = NodeApi.PaymentStatus.IN_FLIGHT;
        HttpResponse<InputStream> response = client.send(asAdmin("/v2/router/send").POST(body(PAY)).build(),
                HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.body().read()).isEqualTo('{');
        response.body().close();
        assertThat(node.cancelled.await(50, TimeUnit.SECONDS)).isTrue();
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
