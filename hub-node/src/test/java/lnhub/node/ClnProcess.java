package lnhub.node;

import static lnhub.node.ClnPeer.with;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.PublicKey;

/** A Core Lightning on loopback, with the limits of mainnet and its developer commands. */
final class ClnProcess extends PeerProcess {
    private static final int STATIC_REMOTEKEY = 12;
    private static final int ANCHORS = 22;

    private final List<String> command;
    private ClnPeer api;

    /** @param more options: where its chain is */
    ClnProcess(Path folder, List<String> more) throws IOException {
        super(folder);
        command = new ArrayList<>(List.of(binary("lightningd"), "--network=regtest", "--lightning-dir=" + folder,
                "--alias=" + this, "--addr=" + NodeFile.text(address), "--disable-dns", "--disable-plugin=cln-grpc",
                "--autoconnect-seeker-peers=0", "--ignore-fee-limits=false", "--max-concurrent-htlcs=30",
                "--watchtime-blocks=144", "--funding-confirms=3", "--cltv-final=40", "--log-level=debug",
                "--developer", "--dev-allow-localhost", "--dev-bitcoind-poll=1", "--dev-fast-gossip",
                "--dev-fast-reconnect", "--bitcoin-cli=" + binary("bitcoin-cli")));
        command.addAll(more);
    }

    @Override
    void start() throws IOException {
        launch(command);
        UnixDomainSocketAddress rpc = UnixDomainSocketAddress.of(folder.resolve("regtest/lightning-rpc"));
        ClnPeer withoutId = new ClnPeer(null, address, rpc);
        awaitStart("to start", () -> {
            api = new ClnPeer(PublicKey.fromHex(withoutId.call("getinfo", LndProcess.json()).path("id").asText()),
                    address, rpc);
            return hasSeen(0);
        });
    }

    @Override
    ClnPeer api() {
        return api;
    }

    @Override
    boolean hasSeen(int height) {
        JsonNode info = api.call("getinfo", LndProcess.json());
        return !info.has("warning_lightningd_sync") && info.path("blockheight").asInt() >= height;
    }

    @Override
    String open(PublicKey node, CommitmentType type) {
        ObjectNode request = with("id", node.toHex()).put("amount", CAPACITY_SAT).put("push_msat", PUSH_SAT * 1000);
        request.putArray("channel_type").add(STATIC_REMOTEKEY);
        if (type == CommitmentType.ANCHORS) {
            request.withArray("channel_type").add(ANCHORS);
        }
        JsonNode opened = api.call("fundchannel", request);
        return opened.path("txid").asText() + ":" + opened.path("outnum").asInt();
    }

    @Override
    String payOver(PublicKey node, String funding, String invoice) {
        JsonNode bill = api.call("decode", with("string", invoice));
        JsonNode channel = api.find(node, funding).orElseThrow();
        String scid = channel.path("short_channel_id").asText();
        String hash = bill.path("payment_hash").asText();
        ObjectNode payment = with("payment_hash", hash).put("payment_secret", bill.path("payment_secret").asText());
        payment.putArray("route").addObject().put("node_id_out", node.toHex())
                .put("short_channel_id_dir", scid + "/" + channel.path("direction"))
                .put("amount_out_msat", bill.path("amount_msat").asLong())
                .put("cltv_out", bill.path("min_final_cltv_expiry").asInt());
        api.call("sendpay", payment);
        return hash;
    }

    /** It ignores all HTLCs of that node until it is restarted, and then settles them. */
    @Override
    String heldInvoice(PublicKey payer, long amountMsat) {
        api.call("dev-ignore-htlcs", with("id", payer.toHex()).put("ignore", true));
        return api.invoice(amountMsat);
    }

    /** Its current commitment, signed by both, in hex. It must have only one channel with the node. */
    String commitment(PublicKey node) {
        return api.call("dev-sign-last-tx", with("id", node.toHex())).path("tx").asText();
    }

    @Override
    long committedHtlcs(PublicKey node, String funding) {
        return api.find(node, funding).orElseThrow().path("htlcs").valueStream()
                .filter(htlc -> htlc.path("state").asText().endsWith("ADD_ACK_REVOCATION")).count();
    }
}
