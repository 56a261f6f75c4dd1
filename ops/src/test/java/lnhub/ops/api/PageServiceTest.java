package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import lnhub.actors.api.HtlcEvent;
import lnhub.actors.api.HtlcEvent.Htlc;
import lnhub.actors.api.HtlcEvent.What;
import lnhub.ops.FakeNode;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.lnrpc.Channel;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.lnrpc.WalletBalanceResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the page shows is what the API says, and browsers of this machine see it at once. */
@Timeout(60)
class PageServiceTest {
    @TempDir
    private Path folder;
    private final FakeNode node = new FakeNode();
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private ApiServer server;
    private ManagedChannel api;

    @BeforeEach
    void start() throws Exception {
        ServerAccess access = TestAccess.open(folder, "seed", new TestAccess.Ids()).plaintextHere(true).pageHere(true);
        server = ApiServer.start(TestAccess.ANY_PORT, TestAccess.ANY_PORT, node, access, TestAccess.PROCESS);
        api = NettyChannelBuilder.forAddress(server.address()).usePlaintext().build();
    }

    @AfterEach
    void stop() {
        api.shutdownNow();
        client.shutdownNow();
        server.close();
    }

    private JsonNode get(int status, ApiServer from, String path) throws Exception {
        HttpResponse<String> answer = client.send(HttpRequest.newBuilder(URI.create(
                "http://127.0.0.1:" + from.restAddress().getPort() + path)).timeout(Duration.ofSeconds(50)).build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return new ObjectMapper().readTree(answer.body());
    }

    private JsonNode get(int status, String path) throws Exception {
        return get(status, server, path);
    }

    private static void assertShows(JsonNode shown, Channel channel) {
        assertThat(shown.path("chan_id").asText()).isEqualTo(Long.toUnsignedString(channel.getChanId()));
        assertThat(shown.path("pub_key").asText()).isEqualTo(channel.getRemotePubkey());
        assertThat(shown.path("active").asBoolean()).isEqualTo(channel.getActive());
        assertThat(shown.path("capacity").asLong()).isEqualTo(channel.getCapacity());
        assertThat(shown.path("local").asLong()).isEqualTo(channel.getLocalBalance());
        assertThat(shown.path("remote").asLong()).isEqualTo(channel.getRemoteBalance());
        assertThat(shown.path("htlcs").asInt()).isEqualTo(channel.getPendingHtlcsCount());
    }

    @Test
    void theOverviewHasTheFiguresOfTheApi() throws Exception {
        JsonNode overview = get(200, "/hub/overview");
        var lightning = LightningGrpc.newBlockingStub(api);
        Channel channel = lightning.listChannels(ListChannelsRequest.getDefaultInstance()).getChannels(0);
        assertThat(overview.path("channels")).hasSize(1);
        assertShows(overview.path("channels").path(0), channel);
        assertThat(overview.path("channels").path(0).path("fee_msat").asLong()).isEqualTo(14 * 1_100);
        assertThat(overview.path("all").path("local").asLong()).isEqualTo(channel.getLocalBalance());
        assertThat(overview.path("days")).hasSize(14).last().satisfies(today ->
                assertThat(today.path("fee_msat").asLong()).isEqualTo(1_100));
        WalletBalanceResponse wallet = lightning.walletBalance(WalletBalanceRequest.getDefaultInstance());
        assertThat(overview.path("wallet").path("confirmed").asLong()).isEqualTo(wallet.getConfirmedBalance());
        assertThat(overview.path("wallet").path("promised_sat_per_vbyte").asInt()).isEqualTo(7);
        assertThat(overview.path("members")).hasSize(2);
        assertThat(overview.path("on_chain")).hasSize(3).first().satisfies(closing ->
                assertThat(closing.path("until_height").asInt()).isEqualTo(260));
        assertThat(overview.path("findings").path(0).path("needed").asBoolean()).isTrue();
    }

    @Test
    void aStoryIsOfAChannelOrOfAPeer() throws Exception {
        get(200, "/hub/overview");
        node.news().tell(new HtlcEvent(Optional.of(new Htlc(FakeNode.SCID, 8, 70_000, 200)), Optional.empty(),
                new What.Refused(0x400F), FakeNode.TIME.toEpochMilli()));
        for (String path : new String[] {"channel/" + FakeNode.SCID.value(), "peer/" + FakeNode.PEER.toHex()}) {
            JsonNode story = get(200, "/hub/" + path);
            assertThat(story.path("peer_alias").asText()).isEqualTo("peer");
            assertThat(story.path("channels")).hasSize(1);
            JsonNode channel = story.path("channels").path(0);
            assertThat(channel.path("ours").path("base_msat").asLong()).isEqualTo(1_000);
            assertThat(channel.path("theirs").isNull()).isTrue();
            assertThat(channel.path("connected_percent").asInt()).isEqualTo(88);
            assertThat(channel.path("commitment_type").asText()).isEqualTo("ANCHORS");
            assertThat(story.path("refusals").path(0).path("why").asText()).contains("no such invoice");
            assertThat(story.path("refusals").path(0).path("amount").asLong()).isEqualTo(70);
        }
        get(404, "/hub/channel/5");
        get(400, "/hub/peer/02ab");
    }

    /** A page of somebody else could make a browser send what changes something. */
    @Test
    void withoutTlsThereIsNothingButThePage() throws Exception {
        assertThat(get(400, "/v1/getinfo").path("message").asText()).contains("HTTPS");
        try (ApiServer closed = ApiServer.start(TestAccess.ANY_PORT, TestAccess.ANY_PORT, node,
                TestAccess.open(folder, "seed", new TestAccess.Ids()), TestAccess.PROCESS)) {
            assertThatThrownBy(() -> get(200, closed, "/")).isInstanceOf(IOException.class);
        }
    }

    /** Browsers let every site open web sockets to this machine, and read what comes: only the server can refuse. */
    @Test
    void noSiteReadsThePageOverAWebSocket() {
        URI page = URI.create("ws://localhost:" + server.restAddress().getPort() + "/hub/overview");
        assertThatThrownBy(() -> client.newWebSocketBuilder().header("Origin", "https://evil.example")
                .buildAsync(page, new WebSocket.Listener() { }).join())
                .hasCauseInstanceOf(WebSocketHandshakeException.class);
    }
}
