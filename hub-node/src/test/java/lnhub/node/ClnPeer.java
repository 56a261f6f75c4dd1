package lnhub.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;

/** Core Lightning's JSON-RPC, over the socket lightning-rpc in its folder. */
final class ClnPeer implements LivePeer {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long MAX_FEE_MSAT = 1_000_000;
    private static final int NO_PAYMENT = 208;
    /** It always tries to agree first, for at least a second. */
    private static final int SECONDS_TO_AGREE = 1;
    private static final Set<String> NOT_SIGNED_BACK = Set.of("SENT_ADD_HTLC", "SENT_ADD_COMMIT",
            "RCVD_ADD_REVOCATION");
    private static final String NORMAL = "CHANNELD_NORMAL";
    /** Where a commitment transaction is on its way, or deeper. */
    private static final Set<String> ENDING = Set.of("AWAITING_UNILATERAL", "FUNDING_SPEND_SEEN", "ONCHAIN");

    private final PublicKey nodeId;
    private final InetSocketAddress lightning;
    private final JsonSocket socket;

    ClnPeer(PublicKey nodeId, InetSocketAddress lightning, UnixDomainSocketAddress rpc) {
        this.nodeId = nodeId;
        this.lightning = lightning;
        this.socket = new JsonSocket(rpc);
    }

    @Override
    public String version() {
        return "Core Lightning " + call("getinfo").path("version").asText();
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
        return call("getinfo").path("blockheight").asInt();
    }

    // --- peers and channels ---

    @Override
    public boolean isConnected(PublicKey node) {
        return call("listpeers", with("id", node.toHex())).path("peers").path(0).path("connected").asBoolean();
    }

    @Override
    public void connect(PublicKey node, InetSocketAddress address) {
        call("connect", with("id", node.toHex()).put("host", address.getHostString()).put("port", address.getPort()));
    }

    @Override
    public void disconnect(PublicKey node) {
        call("disconnect", with("id", node.toHex()).put("force", true));
    }

    @Override
    public String open(PublicKey node, InetSocketAddress address, long capacitySat, long pushMsat) {
        JsonNode opened = call("fundchannel", with("id", node.toHex()).put("amount", capacitySat)
                .put("push_msat", pushMsat).put("announce", true));
        return opened.path("txid").asText() + ":" + opened.path("outnum").asInt();
    }

    private static String funding(JsonNode channel) {
        return channel.path("funding_txid").asText() + ":" + channel.path("funding_outnum").asInt();
    }

    Optional<JsonNode> find(PublicKey node, String funding) {
        return call("listpeerchannels", with("id", node.toHex())).path("channels").valueStream()
                .filter(channel -> funding(channel).equals(funding)).findFirst();
    }

    /** As of its own commitment, which has an HTLC that it offers only once the other side has signed that. */
    @Override
    public Optional<PeerChannel> channel(PublicKey node, String funding) {
        return find(node, funding).map(channel -> {
            String state = channel.path("state").asText();
            long offeredMsat = channel.path("htlcs").valueStream()
                    .filter(htlc -> htlc.path("direction").asText().equals("out")
                            && !NOT_SIGNED_BACK.contains(htlc.path("state").asText()))
                    .mapToLong(htlc -> htlc.path("amount_msat").asLong()).sum();
            return new PeerChannel(state, state.equals(NORMAL) && channel.path("reestablished").asBoolean(),
                    channel.path("to_us_msat").asLong() - offeredMsat, channel.path("htlcs").size());
        });
    }

    /** It answers when the channel is closed, or at once why not. */
    @Override
    public void close(PublicKey node, String funding) {
        String id = id(node, funding);
        CompletableFuture<JsonNode> closed = CompletableFuture.supplyAsync(() -> call("close", with("id", id)));
        Await.until("the peer to begin its close", () -> closed.isDone()
                || !channel(node, funding).map(PeerChannel::state).orElse("").equals(NORMAL));
        closed.getNow(null);
    }

    private String id(PublicKey node, String funding) {
        return find(node, funding).orElseThrow(() -> new AssertionError("the peer knows no channel " + funding))
                .path("channel_id").asText();
    }

    /** Only HTLCs in flight, or a peer that is away, keep it from closing in agreement. */
    @Override
    public void forceClose(PublicKey node, String funding) {
        JsonNode closed = end(id(node, funding));
        if (!closed.path("type").asText().equals("unilateral")) {
            throw new AssertionError("the peer did not close by force: " + closed);
        }
    }

    private JsonNode end(String channelId) {
        return call("close", with("id", channelId).put("unilateraltimeout", SECONDS_TO_AGREE));
    }

    @Override
    public int endAllChannels() {
        List<JsonNode> channels = call("listpeerchannels").path("channels").valueStream().toList();
        channels.stream().filter(channel -> !ENDING.contains(channel.path("state").asText()))
                .forEach(channel -> end(channel.path("channel_id").asText()));
        return channels.size();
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
        return call("invoice", with("description", "interop").put("amount_msat", amountMsat)
                .put("exposeprivatechannels", hints).put("label", UUID.randomUUID().toString()))
                .path("bolt11").asText();
    }

    @Override
    public boolean isPaid(String invoice) {
        return call("listinvoices", with("invstring", invoice)).path("invoices").path(0).path("status").asText()
                .equals("paid");
    }

    /** One part, tried once. Where no route is known nothing is sent. */
    @Override
    public String pay(String invoice) {
        JsonNode bill = call("decode", with("string", invoice));
        String hash = bill.path("payment_hash").asText();
        ObjectNode question = with("source", nodeId.toHex()).put("destination", bill.path("payee").asText())
                .put("amount_msat", bill.path("amount_msat").asLong()).put("maxfee_msat", MAX_FEE_MSAT)
                .put("final_cltv", bill.path("min_final_cltv_expiry").asInt()).put("maxparts", 1);
        question.putArray("layers").add("auto.localchans");
        JsonNode answer = ask("getroutes", question);
        if (answer.has("result")) {
            ObjectNode payment = with("payment_hash", hash).put("payment_secret",
                    bill.path("payment_secret").asText()).put("bolt11", invoice);
            ArrayNode route = payment.putArray("route");
            answer.path("result").path("routes").path(0).path("path").forEach(hop -> route.add(route(hop)));
            call("sendpay", payment);
        }
        return hash;
    }

    /** Answers when the payment has ended. */
    @Override
    public String payInParts(String invoice) {
        ask("xpay", with("invstring", invoice).put("retry_for", 30));
        return call("decode", with("string", invoice)).path("payment_hash").asText();
    }

    private static JsonNode route(JsonNode hop) {
        ObjectNode next = JSON.createObjectNode();
        Stream.of("short_channel_id_dir", "node_id_out", "amount_out_msat", "cltv_out")
                .forEach(name -> next.set(name, hop.path(name)));
        return next;
    }

    private Optional<JsonNode> last(String hash) {
        return call("listsendpays", with("payment_hash", hash)).path("payments").valueStream()
                .reduce((earlier, later) -> later);
    }

    @Override
    public PaymentState payment(String id) {
        return switch (last(id).map(payment -> payment.path("status").asText()).orElse("failed")) {
            case "complete" -> PaymentState.SUCCEEDED;
            case "failed" -> PaymentState.FAILED;
            default -> PaymentState.PENDING;
        };
    }

    /** Killed between the two it has written the payment down, and not its HTLC. */
    @Override
    public boolean isPendingInVain(String id) {
        return call("listpeerchannels").path("channels").valueStream()
                .flatMap(channel -> channel.path("htlcs").valueStream())
                .noneMatch(htlc -> htlc.path("payment_hash").asText().equals(id));
    }

    private JsonNode failure(String id) {
        return ask("waitsendpay", with("payment_hash", id).put("timeout", 1)).path("error");
    }

    @Override
    public Optional<List<PublicKey>> failedAt(String id) {
        JsonNode failure = failure(id);
        return failure.path("code").asInt() == NO_PAYMENT ? Optional.empty()
                : Optional.of(Stream.of(failure.path("data").path("erring_node").asText())
                        .filter(node -> !node.isEmpty()).map(PublicKey::fromHex).toList());
    }

    @Override
    public String paymentText(String id) {
        JsonNode failure = failure(id);
        return failure.path("code").asInt() == NO_PAYMENT ? "no route was known" : failure.toString();
    }

    // --- the chain ---

    @Override
    public String newAddress() {
        return call("newaddr", with("addresstype", "bech32")).path("bech32").asText();
    }

    @Override
    public long onChainSat() {
        return call("listfunds").path("outputs").valueStream()
                .mapToLong(output -> output.path("amount_msat").asLong()).sum() / 1000;
    }

    // --- JSON-RPC ---

    static ObjectNode with(String name, String value) {
        return JSON.createObjectNode().put(name, value);
    }

    private JsonNode call(String method) {
        return call(method, JSON.createObjectNode());
    }

    JsonNode call(String method, ObjectNode parameters) {
        JsonNode answer = ask(method, parameters);
        if (!answer.has("result")) {
            throw new AssertionError("the peer refuses " + method + " " + parameters + ": " + answer.path("error"));
        }
        return answer.path("result");
    }

    private JsonNode ask(String method, ObjectNode parameters) {
        ObjectNode request = JSON.createObjectNode().put("jsonrpc", "2.0").put("id", "interop").put("method", method);
        request.set("params", parameters);
        return socket.ask(request);
    }

    @Override
    public void close() {
    }
}
