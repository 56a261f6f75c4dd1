package lnhub.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/** lnd's REST API, without encryption and macaroons (its options no-rest-tls and no-macaroons): JSON both ways. */
final class LndPeer implements LivePeer {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int PAYMENT_SECONDS = 60;
    private static final int MAX_PARTS = 8;
    private static final long MAX_FEE_SAT = 1_000;
    private static final long FUNDING_SAT_PER_VBYTE = 2;
    /** What nobody can be blamed for. */
    private static final Set<String> UNREAD = Set.of("UNREADABLE_FAILURE", "UNKNOWN_FAILURE", "INTERNAL_FAILURE");
    private static final String FORCE = "?force=true";
    private static final int SWEPT_BLOCKS = 100;
    private static final int ANCHOR_SAT = 330;

    private final PublicKey nodeId;
    private final InetSocketAddress lightning;
    private final URI api;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    LndPeer(PublicKey nodeId, InetSocketAddress lightning, URI api) {
        this.nodeId = nodeId;
        this.lightning = lightning;
        this.api = api;
    }

    @Override
    public String version() {
        return "lnd " + get("/v1/getinfo").path("version").asText();
    }

    @Override
    public PublicKey nodeId() {
        return nodeId;
    }

    @Override
    public InetSocketAddress address() {
        return lightning;
    }

    @Override
    public int height() {
        return get("/v1/getinfo").path("block_height").asInt();
    }

    // --- peers and channels ---

    @Override
    public boolean isConnected(PublicKey node) {
        return get("/v1/peers").path("peers").valueStream()
                .anyMatch(peer -> peer.path("pub_key").asText().equals(node.toHex()));
    }

    @Override
    public void connect(PublicKey node, InetSocketAddress address) {
        ObjectNode request = JSON.createObjectNode();
        request.putObject("addr").put("pubkey", node.toHex()).put("host", NodeFile.text(address));
        post("/v1/peers", request);
    }

    @Override
    public void disconnect(PublicKey node) {
        delete("/v1/peers/" + node.toHex());
    }

    @Override
    public String open(PublicKey node, InetSocketAddress address, long capacitySat, long pushMsat) {
        JsonNode point = post("/v1/channels", JSON.createObjectNode().put("commitment_type", "ANCHORS")
                .put("node_pubkey", Base64.getEncoder().encodeToString(node.toArray()))
                .put("local_funding_amount", capacitySat).put("push_sat", pushMsat / 1000)
                .put("sat_per_vbyte", FUNDING_SAT_PER_VBYTE));
        Bytes32 txid = Bytes32.wrap(Base64.getDecoder().decode(point.path("funding_txid_bytes").asText()));
        return txid.reversed() + ":" + point.path("output_index").asInt();
    }

    @Override
    public Optional<PeerChannel> channel(PublicKey node, String funding) {
        return get("/v1/channels").path("channels").valueStream()
                .filter(channel -> channel.path("channel_point").asText().equals(funding)).findFirst()
                .map(channel -> new PeerChannel(channel.path("chan_status_flags").asText(),
                        channel.path("active").asBoolean(), localSat(channel) * 1000,
                        channel.path("pending_htlcs").size()));
    }

    /** Whoever opened the channel is shown what is left after the fee of the commitment; the other side's is exact. */
    private static long localSat(JsonNode channel) {
        return channel.path("initiator").asBoolean()
                ? channel.path("capacity").asLong() - channel.path("remote_balance").asLong()
                        - channel.path("unsettled_balance").asLong()
                : channel.path("local_balance").asLong();
    }

    /** Without no_wait it refuses while HTLCs are pending. */
    @Override
    public void close(PublicKey node, String funding) {
        delete(path(funding) + "?no_wait=true");
    }

    @Override
    public void closeAt(PublicKey node, String funding, int satPerVbyte) {
        delete(path(funding) + "?sat_per_vbyte=" + satPerVbyte);
    }

    @Override
    public void forceClose(PublicKey node, String funding) {
        delete(path(funding) + FORCE);
    }

    private static String path(String funding) {
        return "/v1/channels/" + funding.replace(':', '/');
    }

    /**
     * One whose opening was never confirmed may stay for ever; nothing comes of it. Nor of one whose outputs are swept:
     * lnd loses sight of that when many blocks come at once, and shows the channel until it is restarted.
     */
    @Override
    public int endAllChannels() {
        List<String> open = get("/v1/channels").path("channels").valueStream()
                .map(channel -> channel.path("channel_point").asText()).toList();
        open.forEach(funding -> delete(path(funding) + FORCE));
        JsonNode pending = get("/v1/channels/pending");
        long maturing = pending.path("pending_force_closing_channels").valueStream()
                .filter(closing -> Stream.concat(Stream.of(closing), closing.path("pending_htlcs").valueStream())
                        .anyMatch(part -> part.path("blocks_til_maturity").asInt() > -SWEPT_BLOCKS)).count();
        long sweeps = get("/v2/wallet/sweeps/pending").path("pending_sweeps").valueStream()
                .filter(sweep -> sweep.path("amount_sat").asLong() > ANCHOR_SAT).count();
        return open.size() + pending.path("waiting_close_channels").size() + (int) (maturing + sweeps);
    }

    // --- payments ---

    @Override
    public String invoice(long amountMsat) {
        return invoice(amountMsat, false);
    }

    @Override
    public String invoiceWithHint(long amountMsat, PublicKey node, String funding) {
        return invoice(amountMsat, true);
    }

    private String invoice(long amountMsat, boolean hints) {
        return post("/v1/invoices", JSON.createObjectNode().put("memo", "interop").put("value_msat", amountMsat)
                .put("private", hints)).path("payment_request").asText();
    }

    @Override
    public boolean isPaid(String invoice) {
        return get("/v1/invoice/" + get("/v1/payreq/" + invoice).path("payment_hash").asText()).path("state").asText()
                .equals("SETTLED");
    }

    @Override
    public String pay(String invoice) {
        return pay(invoice, 1);
    }

    @Override
    public String payInParts(String invoice) {
        return pay(invoice, MAX_PARTS);
    }

    /** What is told first is that it has begun; it goes on when nobody listens. */
    private String pay(String invoice, int maxParts) {
        return post("/v2/router/send", JSON.createObjectNode().put("payment_request", invoice)
                .put("timeout_seconds", PAYMENT_SECONDS).put("fee_limit_sat", MAX_FEE_SAT).put("max_parts", maxParts))
                .path("payment_hash").asText();
    }

    /** A stream, whose first message is the present state. */
    private JsonNode track(String id) {
        byte[] hash = Bytes32.fromHex(id).toArray();
        return get("/v2/router/track/" + Base64.getUrlEncoder().encodeToString(hash));
    }

    @Override
    public PaymentState payment(String id) {
        return switch (track(id).path("status").asText()) {
            case "SUCCEEDED" -> PaymentState.SUCCEEDED;
            case "FAILED" -> PaymentState.FAILED;
            default -> PaymentState.PENDING;
        };
    }

    /** Stopped between the two it has sent the HTLC, and not signed for it: it waits for an answer for ever. */
    @Override
    public boolean isPendingInVain(String id) {
        String hash = Base64.getEncoder().encodeToString(Bytes32.fromHex(id).toArray());
        return get("/v1/channels").path("channels").valueStream()
                .flatMap(channel -> channel.path("pending_htlcs").valueStream())
                .noneMatch(htlc -> htlc.path("hash_lock").asText().equals(hash));
    }

    @Override
    public Optional<List<PublicKey>> failedAt(String id) {
        JsonNode attempts = track(id).path("htlcs");
        List<PublicKey> nodes = new ArrayList<>();
        for (JsonNode attempt : attempts) {
            JsonNode failure = attempt.path("failure");
            int hop = failure.path("failure_source_index").asInt();
            if (hop > 0 && !UNREAD.contains(failure.path("code").asText())) {
                nodes.add(PublicKey.fromHex(attempt.path("route").path("hops").path(hop - 1).path("pub_key").asText()));
            }
        }
        return attempts.isEmpty() ? Optional.empty() : Optional.of(nodes);
    }

    @Override
    public String paymentText(String id) {
        return track(id).toString();
    }

    // --- the chain ---

    @Override
    public String newAddress() {
        return get("/v1/newaddress").path("address").asText();
    }

    /** Confirmed: of what is not, lnd counts each sweep that it has replaced since. */
    @Override
    public long onChainSat() {
        JsonNode balance = get("/v1/balance/blockchain");
        return balance.path("confirmed_balance").asLong() + balance.path("locked_balance").asLong();
    }

    // --- HTTP ---

    JsonNode get(String path) {
        return call(path, HttpRequest.newBuilder().GET());
    }

    private JsonNode delete(String path) {
        return call(path, HttpRequest.newBuilder().DELETE());
    }

    JsonNode post(String path, JsonNode body) {
        return call(path, HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString(body.toString())));
    }

    /** Of a stream, which wraps each message in a result, only the first is read. */
    private JsonNode call(String path, HttpRequest.Builder request) {
        try {
            HttpResponse<InputStream> response = http.send(request.uri(api.resolve(path)).timeout(TIMEOUT).build(),
                    HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream body = response.body()) {
                JsonNode answer = JSON.readTree(body);
                if (response.statusCode() != 200 || answer.has("error")) {
                    throw new AssertionError("the peer answers " + path + " with " + response.statusCode() + ": "
                            + answer);
                }
                return answer.path("result").isObject() ? answer.path("result") : answer;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the peer does not answer " + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
