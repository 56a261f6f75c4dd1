package lnhub.node;

import static lnhub.node.ImportNetwork.STEP_BLOCKS;
import static lnhub.node.ImportNetwork.requirePaid;
import static lnhub.node.InteropNetwork.await;
import static lnhub.node.LndProcess.json;
import static lnhub.node.MovedChannel.OFFERED_SAT;
import static lnhub.node.MovedChannel.RECEIVED_SAT;
import static lnhub.node.MovedChannel.openedByLnd;
import static lnhub.node.MovedChannel.openedByPeer;
import static lnhub.ops.lnrpc.CommitmentType.ANCHORS;
import static lnhub.ops.lnrpc.CommitmentType.STATIC_REMOTE_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the lnd that is to move what a node in use has: channels, a history, policies and UTXOs. */
record LndBeforeImport(ImportNetwork network, LndProcess lnd) {
    private static final int HISTORY_ROUNDS = 10;

    /** With each peer one with anchors and one without, by different openers. */
    List<MovedChannel> channelsOfBothTypes(PeerProcess first, PeerProcess second) {
        return List.of(openedByLnd(network, lnd, first, ANCHORS), openedByPeer(network, lnd, first, STATIC_REMOTE_KEY),
                openedByLnd(network, lnd, second, STATIC_REMOTE_KEY), openedByPeer(network, lnd, second, ANCHORS));
    }

    /** Amounts above and below the dust limit, and of no whole satoshi. */
    void makeHistory(List<MovedChannel> channels) {
        for (int round = 0; round < HISTORY_ROUNDS; round++) {
            for (MovedChannel channel : channels) {
                channel.payWithLnd(100_001 + round * 1_000_007L, 9_100_003 - round * 1_000_011L);
            }
        }
    }

    /** Keeps the peer's commitment while it has an HTLC each way; both are then removed. */
    String revokedCommitment(MovedChannel channel, ClnProcess peer) throws IOException {
        String held = lnd.heldInvoice(peer.nodeId(), RECEIVED_SAT * 1000);
        peer.payOver(lnd.nodeId(), channel.funding(), held);
        String offered = lnd.payOver(peer.nodeId(), channel.funding(),
                peer.heldInvoice(lnd.nodeId(), OFFERED_SAT * 1000));
        await("both HTLCs to be committed", () -> peer.committedHtlcs(lnd.nodeId(), channel.funding()) == 2);
        String commitment = peer.commitment(lnd.nodeId());
        assertThat(network.chain().call("decoderawtransaction", commitment).path("vout").valueStream()
                .map(output -> output.path("value").decimalValue().movePointRight(8).longValueExact()))
                .contains(OFFERED_SAT, RECEIVED_SAT);
        lnd.cancel(held);
        channel.awaitHtlcsAtLnd(1);
        peer.stop();
        peer.start();
        requirePaid(lnd, offered);
        channel.awaitHtlcsAtLnd(0);
        return commitment;
    }

    /** Another for each channel, none the default of lnd or of the hub. Returns when the observer has them. */
    void setPolicies(List<MovedChannel> channels, LndProcess observer) {
        for (int i = 0; i < channels.size(); i++) {
            ObjectNode policy = json().put("base_fee_msat", 500 + i).put("fee_rate_ppm", 40 + i)
                    .put("time_lock_delta", 81 + i).put("min_htlc_msat", 2_000 + i)
                    .put("min_htlc_msat_specified", true).put("max_htlc_msat", 1_000_000_000L + i);
            policy.putObject("inbound_fee").put("base_fee_msat", -i).put("fee_rate_ppm", -2 * i);
            String[] point = channels.get(i).funding().split(":");
            policy.putObject("chan_point").put("funding_txid_str", point[0]).put("output_index", point[1]);
            assertThat(lnd.api().post("/v1/chanpolicy", policy).path("failed_updates")).isEmpty();
        }
        for (MovedChannel channel : channels) {
            if (!lnd.channel(channel.funding()).path("private").asBoolean()) {
                await(observer + " to learn the policy of " + channel,
                        () -> policy(observer, channel).equals(policy(lnd, channel)));
            }
        }
    }

    /** The policy of the node that moves, as this node's graph has it. */
    JsonNode policy(LndProcess node, MovedChannel channel) {
        return ownPolicy(node.api().get("/v1/graph?include_unannounced=true").path("edges").valueStream()
                .filter(edge -> edge.path("chan_point").asText().equals(channel.funding())).findFirst().orElse(json()));
    }

    JsonNode ownPolicy(JsonNode edge) {
        boolean first = edge.path("node1_pub").asText().equals(lnd.nodeId().toHex());
        return edge.path(first ? "node1_policy" : "node2_policy");
    }

    /** By funding output. */
    Map<String, JsonNode> policies(List<MovedChannel> channels) {
        return channels.stream().collect(Collectors.toMap(MovedChannel::funding, channel -> policy(lnd, channel)));
    }

    List<JsonNode> utxosOfAllTypes() {
        List<String> types = List.of("WITNESS_PUBKEY_HASH", "NESTED_PUBKEY_HASH", "TAPROOT_PUBKEY");
        types.forEach(type -> network.chain().pay(lnd.api().get("/v1/newaddress?type=" + type).path("address").asText(),
                1, 400_000));
        network.mine(1);
        List<JsonNode> utxos = lnd.api().post("/v2/wallet/utxos", json()).path("utxos").valueStream().toList();
        assertThat(utxos).extracting(utxo -> utxo.path("address_type").asText()).containsAll(types);
        assertThat(totalSat(utxos)).isEqualTo(lnd.api().onChainSat());
        return utxos;
    }

    static long totalSat(List<JsonNode> utxos) {
        return utxos.stream().mapToLong(utxo -> utxo.path("amount_sat").asLong()).sum();
    }

    /** A payment to the last hop, with the route that the payer's graph gives now. It can wait for some blocks. */
    static ObjectNode route(LndProcess payer, PeerProcess... hops) {
        JsonNode bill = payer.api().get("/v1/payreq/" + hops[hops.length - 1].api().invoice(6_000_000));
        ObjectNode question = json().put("amt_msat", bill.path("num_msat").asLong())
                .put("final_cltv_delta", bill.path("cltv_expiry").asInt() + STEP_BLOCKS)
                .set("payment_addr", bill.path("payment_addr"));
        Stream.of(hops).forEach(hop -> question.withArray("hop_pubkeys").add(hop.nodeId().toArray()));
        return json().put("payment_hash", HexFormat.of().parseHex(bill.path("payment_hash").asText()))
                .set("route", payer.api().post("/v2/router/route", question).path("route"));
    }

    /** Payments that it forwards from the first peer to the second. */
    void forward(LndProcess payer, PeerProcess from, PeerProcess to) {
        for (int round = 0; round < HISTORY_ROUNDS; round++) {
            requireRouted(payer, route(payer, from, lnd, to));
        }
    }

    static void requireRouted(LndProcess payer, ObjectNode route) {
        JsonNode attempt = payer.api().post("/v2/router/route/send", route);
        assertThat(attempt.path("status").asText()).as("%s", attempt).isEqualTo("SUCCEEDED");
    }
}
