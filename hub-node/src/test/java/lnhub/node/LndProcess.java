package lnhub.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/** An lnd on loopback, with its settings in lnd.conf and a wallet from generated words with a passphrase. */
final class LndProcess extends PeerProcess {
    final String passphrase = UUID.randomUUID().toString();
    private final String password = UUID.randomUUID().toString();
    private final URI rest = URI.create("http://127.0.0.1:" + FreePort.find());
    private final InetSocketAddress grpc = new InetSocketAddress("127.0.0.1", FreePort.find());
    private String words;
    private LndPeer api;

    /** @param more lines of lnd.conf, in sections: where its chain and its database are */
    LndProcess(Path folder, String more) throws IOException {
        super(folder);
        Files.writeString(folder.resolve("lnd.conf"), """
                [Application Options]
                alias=%s
                listen=%2$s
                externalip=%2$s
                restlisten=%3$s
                rpclisten=127.0.0.1:%4$d
                wallet-unlock-password-file=%5$s
                wallet-unlock-allow-create=true
                nobootstrap=true
                no-rest-tls=true
                no-macaroons=true
                trickledelay=200
                historicalsyncinterval=10s
                channel-commit-interval=10ms
                maxpendingchannels=10
                maxbackoff=10s

                [Bitcoin]
                bitcoin.regtest=true
                bitcoin.node=bitcoind
                bitcoin.defaultremotedelay=144
                bitcoin.defaultchanconfs=3

                [caches]
                caches.rpc-graph-cache-duration=0s

                [gossip]
                gossip.sub-batch-delay=100ms

                %6$s
                """.formatted(this, NodeFile.text(address), rest.getAuthority(), grpc.getPort(),
                Files.writeString(folder.resolveSibling(this + ".password"), password), more));
    }

    private List<String> command() {
        return List.of(binary("lnd"), "--lnddir=" + folder);
    }

    @Override
    void start() throws IOException {
        launch(command());
        if (api == null) {
            createWallet();
        }
        awaitStart("to start", () -> api.get("/v1/state").path("state").asText().equals("SERVER_ACTIVE") && hasSeen(0));
    }

    private void createWallet() {
        try (LndPeer withoutId = new LndPeer(null, address, rest)) {
            awaitStart("to ask for a wallet",
                    () -> withoutId.get("/v1/state").path("state").asText().equals("NON_EXISTING"));
            byte[] secret = passphrase.getBytes(StandardCharsets.UTF_8);
            JsonNode seed = withoutId.get("/v1/genseed?aezeed_passphrase="
                    + Base64.getUrlEncoder().encodeToString(secret)).path("cipher_seed_mnemonic");
            words = seed.valueStream().map(JsonNode::asText).collect(Collectors.joining(" "));
            withoutId.post("/v1/initwallet", json().put("aezeed_passphrase", secret)
                    .put("wallet_password", password.getBytes(StandardCharsets.UTF_8))
                    .set("cipher_seed_mnemonic", seed));
            awaitStart("to open its wallet", () -> withoutId.get("/v1/getinfo").has("identity_pubkey"));
            api = new LndPeer(PublicKey.fromHex(withoutId.get("/v1/getinfo").path("identity_pubkey").asText()),
                    address, rest);
        }
    }

    /** Starts it where that must fail. @return what it printed */
    String refusalToStart() throws IOException {
        return refusal(command());
    }

    NodeClient client() {
        return new NodeClient(grpc, new ClientAccess(folder.resolve("tls.cert"), Optional.empty()));
    }

    /** Its 24 words. */
    String words() {
        return words;
    }

    @Override
    LndPeer api() {
        return api;
    }

    @Override
    boolean hasSeen(int height) {
        JsonNode info = api.get("/v1/getinfo");
        return info.path("synced_to_chain").asBoolean() && info.path("block_height").asInt() >= height;
    }

    /** As listchannels has it. */
    JsonNode channel(String funding) {
        return ImportNetwork.channel(api.get("/v1/channels"), funding);
    }

    @Override
    String open(PublicKey node, CommitmentType type) {
        return open(node, type, json());
    }

    /** @param more fields of lnd's OpenChannelRequest */
    String open(PublicKey node, CommitmentType type, ObjectNode more) {
        JsonNode point = api.post("/v1/channels", more.put("node_pubkey", node.toArray())
                .put("commitment_type", type.name()).put("local_funding_amount", CAPACITY_SAT)
                .put("push_sat", PUSH_SAT).put("target_conf", 6));
        return Bytes32.wrap(Base64.getDecoder().decode(point.path("funding_txid_bytes").asText())).reversed() + ":"
                + point.path("output_index").asInt();
    }

    @Override
    String payOver(PublicKey node, String funding, String invoice) {
        ObjectNode request = json().put("payment_request", invoice).put("timeout_seconds", 60).put("max_parts", 1);
        request.putArray("outgoing_chan_ids").add(channel(funding).path("chan_id"));
        return api.post("/v2/router/send", request).path("payment_hash").asText();
    }

    @Override
    String heldInvoice(PublicKey payer, long amountMsat) {
        byte[] hash = new byte[32];
        new SecureRandom().nextBytes(hash);
        return api.post("/v2/invoices/hodl", json().put("hash", hash).put("value_msat", amountMsat))
                .path("payment_request").asText();
    }

    /** Whether its graph has the channel_update of both ends of one of its channels. */
    boolean knowsBothPolicies(String funding) {
        String node = "/v1/graph/node/" + nodeId().toHex() + "?include_channels=true";
        return api.get(node).path("channels").valueStream().anyMatch(edge ->
                edge.path("chan_point").asText().equals(funding) && edge.hasNonNull("node1_policy")
                        && edge.hasNonNull("node2_policy"));
    }

    /** Fails the HTLCs of a {@link #heldInvoice}. */
    void cancel(String invoice) {
        api.post("/v2/invoices/cancel", json().put("payment_hash", OwnNode.paymentHash(invoice).toArray()));
    }

    @Override
    long committedHtlcs(PublicKey node, String funding) {
        return channel(funding).path("pending_htlcs").valueStream()
                .filter(htlc -> htlc.path("locked_in").asBoolean()).count();
    }

    static ObjectNode json() {
        return JsonNodeFactory.instance.objectNode();
    }

    @Override
    public void close() {
        super.close();
        if (api != null) {
            api.close();
        }
    }
}
