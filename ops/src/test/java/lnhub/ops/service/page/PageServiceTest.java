package lnhub.ops.service.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import java.util.stream.Stream;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.HtlcEvent.Htlc;
import lnhub.actors.forward.HtlcEvent.What;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.api.ApiServer;
import lnhub.ops.api.SamplePage;
import lnhub.ops.page.SampleNode;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the page shows, and that it needs a macaroon. */
@Timeout(60)
class PageServiceTest {
    @TempDir
    private Path folder;
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private ApiServer server;

    private SamplePage serve(int channels) throws IOException {
        SamplePage page = new SamplePage(channels, "peer");
        server = page.serve(folder);
        return page;
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        server.close();
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.restAddress().getPort() + path))
                .timeout(Duration.ofSeconds(50));
    }

    private JsonNode answer(int status, HttpRequest.Builder request) throws Exception {
        HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return new ObjectMapper().readTree(answer.body());
    }

    private JsonNode get(int status, String path) throws Exception {
        return answer(status, to(path).header("Grpc-Metadata-macaroon",
                ClientAccess.of(folder).macaroon().orElseThrow()));
    }

    @Test
    void theOverviewHasEveryPart() throws Exception {
        serve(1);
        JsonNode overview = get(200, "/hub/overview");
        assertThat(overview.path("channels")).hasSize(1);
        JsonNode channel = overview.at("/channels/0");
        assertThat(Stream.of("chan_id", "pub_key", "active", "capacity", "local", "remote", "htlcs"))
                .map(field -> channel.path(field).asText()).containsExactly(Long.toString(SampleNode.SCID.value()),
                        SampleNode.PEER.toHex(), "true", "1000000", "596530", "399000", "1");
        assertThat(channel.path("fee_msat").asLong()).isEqualTo(14 * 1_100);
        assertThat(overview.path("all").path("local").asLong()).isEqualTo(596_530);
        assertThat(overview.path("days")).hasSize(14).last().satisfies(today ->
                assertThat(today.path("fee_msat").asLong()).isEqualTo(1_100));
        assertThat(overview.path("wallet").path("confirmed").asLong()).isEqualTo(70);
        assertThat(overview.path("wallet").path("promised_sat_per_vbyte").asInt()).isEqualTo(7);
        assertThat(overview.path("members")).hasSize(2);
        assertThat(overview.path("profits").findValuesAsText("profit_msat"))
                .containsExactly("-3900", "28000", "396500", "1095000");
        assertThat(overview.at("/forwards/0/fee_msat").asLong()).isEqualTo(1_100);
        assertThat(overview.at("/failures/0/why").asText()).isEqualTo("Insufficient balance");
        assertThat(overview.at("/fee_engine/decided/0/last_decision/after/fee_rate_ppm").asInt()).isEqualTo(520);
        assertThat(overview.path("on_chain")).map(line -> line.path("what").asText() + " "
                + line.path("amount").asText() + " " + line.path("until_height").asText()).hasSize(5).startsWith(
                        "Force closed: waiting for a sweep 6000 270", "Force closed: in an unconfirmed sweep 7000 0",
                        "Force closed: timelocked 5000 260");
        assertThat(overview.path("findings").path(0).path("needed").asBoolean()).isTrue();
    }

    /** Of 60 open channels, 3 closed ones and 3 pending ones. A channel's block is 103 and 877 times its number. */
    @ParameterizedTest
    @CsvSource({
        "'', 66, 0, 103",
        "sort=profit&ascending=true, 66, 0, 54477",
        "sort=local&offset=25, 66, 25, 29921",
        "sort=id&offset=9999, 66, 50, 10627",
        "show=pending, 3, 0, 90",
        "sort=inbound_rate&ascending=true, 66, 0, 51846",
        "sort=their_rate, 66, 0, 103",
        "show=closed, 3, 0, 52723",
        "show=offline, 12, 0, 3611",
        "show=pinned, 8, 0, 5365",
        "search=+GONE, 3, 0, 52723",
        "search=1857:1:1, 1, 0, 1857"})
    void theTableSortsSearchesAndPages(String query, int count, int offset, int firstBlock) throws Exception {
        serve(60);
        JsonNode table = get(200, "/hub/channels?days=14&" + query);
        assertThat(table.path("count").asInt()).isEqualTo(count);
        assertThat(table.path("offset").asInt()).isEqualTo(offset);
        assertThat(table.path("channels")).hasSize(Math.min(25, count - offset));
        assertThat(new ShortChannelId(table.at("/channels/0/chan_id").asLong()).blockHeight()).isEqualTo(firstBlock);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sort=colour", "show=some", "days=2"})
    void theTableNamesWhatItDoesNotKnow(String query) throws Exception {
        serve(1);
        assertThat(get(400, "/hub/channels?" + query).path("message").asText())
                .startsWith(query.split("=")[0] + " must be one of");
    }

    @Test
    void aStoryIsOfAChannelOrOfAPeer() throws Exception {
        SamplePage page = serve(1);
        get(200, "/hub/overview");
        page.publish(new HtlcEvent(Optional.of(new Htlc(SampleNode.SCID, 8, 70_000, 200)), Optional.empty(),
                new What.Refused(0x400F), SampleNode.TIME.toEpochMilli()));
        for (String path : new String[] {"channel/" + SampleNode.SCID.value(), "peer/" + SampleNode.PEER.toHex()}) {
            JsonNode story = get(200, "/hub/" + path);
            assertThat(story.path("peer_alias").asText()).isEqualTo("peer");
            assertThat(story.path("channels")).hasSize(path.startsWith("peer") ? 7 : 1);
            JsonNode channel = story.path("channels").path(0);
            assertThat(channel.path("ours").path("base_msat").asLong()).isEqualTo(1_000);
            assertThat(channel.path("theirs").isNull()).isTrue();
            assertThat(channel.path("connected_percent").asInt()).isEqualTo(88);
            assertThat(channel.path("commitment_type").asText()).isEqualTo("ANCHORS");
            assertThat(story.path("refusals").path(0).path("why").asText()).isEqualTo("Unknown or refused invoice");
            assertThat(story.path("refusals").path(0).path("amount").asLong()).isEqualTo(70);
        }
        get(404, "/hub/channel/5");
        get(400, "/hub/peer/02ab");
    }

    /** A page of somebody else could make a browser send what changes something. */
    @Test
    void withoutTlsThereIsNothingButThePage() throws Exception {
        serve(1);
        assertThat(get(400, "/v1/getinfo").path("message").asText()).contains("HTTPS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/hub/overview", "/hub/channels", "/hub/channel/5", "/hub/peer/02ab"})
    void anotherUserOfThisMachineSeesNothing(String path) throws Exception {
        serve(1);
        assertThat(answer(401, to(path)).path("message").asText()).isEqualTo("expected 1 macaroon, got 0");
    }

    /** Browsers let every site open web sockets to this machine, and read what comes: only the server can refuse. */
    @Test
    void noSiteReadsThePageOverAWebSocket() throws Exception {
        serve(1);
        URI page = URI.create("ws://localhost:" + server.restAddress().getPort() + "/hub/overview");
        assertThatThrownBy(() -> client.newWebSocketBuilder().header("Origin", "https://evil.example")
                .buildAsync(page, new WebSocket.Listener() { }).join())
                .hasCauseInstanceOf(WebSocketHandshakeException.class);
    }
}
