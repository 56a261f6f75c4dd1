package lnhub.node;

import static lnhub.node.ClnPeer.with;
import static lnhub.node.InteropNetwork.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A hub on two processes splices its channel with a real Core Lightning, while that and a third node pay each other
 * through it. It takes the properties of {@link InteropImportIT}.
 */
@Tag("interop")
@Timeout(1800)
class InteropSpliceIT {
    private static final long UTXO_SAT = 5_000_000;
    private static final int UTXOS = 3;
    private static final int ANNOUNCED_BLOCKS = 6;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private ImportNetwork network;
    private ImportedHub hub;
    private ClnProcess cln;
    private PublicKey hubId;
    private String opened;
    /** What the hub has spliced in less what it has spliced out, by the amounts of its commands and their fees. */
    private long splicedSat;
    private long walletSat = UTXOS * UTXO_SAT;

    @BeforeEach
    void start() throws Exception {
        System.out.println("the nodes are in " + folder);
        network = new ImportNetwork(folder);
        network.start();
        hub = network.hub(2);
        hub.start();
        hub.awaitSettled();
        hubId = hub.running().getFirst().nodeId();
        network.chain().pay(hub.ask("newaddress p2wkh").path("address").asText(), UTXOS, UTXO_SAT);
        cln = network.cln("cln");
        opened = open(cln);
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    @Test
    void bothSidesSpliceWhileTheChannelForwards() throws Exception {
        ClnProcess third = network.cln("third");
        open(third);
        hub.ask("updatechanpolicy --base_fee_msat 2000 --fee_rate_ppm 777 --time_lock_delta 80 --chan_point " + opened);
        try (PaymentFlow flow = new PaymentFlow(third, cln)) {
            flow.awaitMore();

            String command = "splice in --chan_point " + opened + " --amt 500000 --request-id first --json";
            JsonNode first = hub.ask(command);
            assertThat(hub.ask(command)).as("the same request again").isEqualTo(first);
            flow.awaitMore();
            JsonNode replaced = hub.ask("splice bump --chan_point " + opened + " --sat_per_vbyte 12 --json");
            assertThat(atHub().path("pending_splices")).hasSize(2);
            assertThat(hub.ask("pendingchannels").path("pending_splices")).hasSize(2);
            splicedSat += 500_000;
            walletSat -= 500_000 + replaced.path("fee_sat").asLong();
            lock(flow, third);

            JsonNode out = hub.ask("splice out --chan_point " + opened + " --amt 200000 --json");
            splicedSat -= 200_000 + out.path("fee_sat").asLong();
            walletSat += 200_000;
            lock(flow, third);

            cln.api().call("splicein", with("channel", channelId()).put("amount", "400000"));
            lock(flow, third);

            spliceOutAcrossAKill();
            lock(flow, third);
            System.out.println(flow.paid() + " payments went through");
        }
        assertThat(atHub().path("former_channel_points")).hasSize(4);
        assertThat(hub.ask("getchaninfo " + atHub().path("scid").asText()).toString()).contains("\"777\"");
        assertBalancesAddUp();
        assertThat(hub.ask("closedchannels").path("channels")).isEmpty();
        assertThat(hub.ask("listchannels").path("channels")).hasSize(2);

        hub.stop();
        hub.start();
        await("payments after a restart", () -> PaymentFlow.pays(third, cln) && PaymentFlow.pays(cln, third));
    }

    /** Core Lightning holds its tx_signatures back for its user, until the next connection. */
    private void spliceOutAcrossAKill() throws Exception {
        String psbt = cln.api().call("addpsbtoutput", with("satoshi", "150000sat")).path("psbt").asText();
        JsonNode step = cln.api().call("splice_init", with("channel_id", channelId()).put("relative_amount", -151_500)
                .put("initialpsbt", psbt).put("force_feerate", true));
        do {
            step = cln.api().call("splice_update", with("channel_id", channelId()).put("psbt", psbt(step)));
        } while (!step.path("commitments_secured").asBoolean());
        await("the hub to sign", () -> atHub().path("pending_splices").size() == 1);

        String parent = atHub().path("channel_point").asText();
        NodeFile host = hub.host(cln.nodeId()).orElseThrow();
        hub.kill(host);
        await("Core Lightning to notice", () -> !cln.api().isConnected(hubId));
        assertThat(network.chain().isUnspent(parent)).as("the splice is not signed yet").isTrue();
        hub.restart(host);
    }

    private static String psbt(JsonNode answer) {
        return answer.path("psbt").asText();
    }

    /** Payments go on while it is pending; afterwards the third node sends over the new id. */
    private void lock(PaymentFlow flow, ClnProcess third) {
        String parent = atHub().path("channel_point").asText();
        network.awaitSpend(parent);
        flow.awaitMore();
        network.mine(ANNOUNCED_BLOCKS);
        await("the lock", () -> !atHub().path("channel_point").asText().equals(parent)
                && atCln().path("state").asText().equals("CHANNELD_NORMAL"));
        String scid = atCln().path("short_channel_id").asText();
        await("the third node to learn " + scid, () -> third.api().call("listchannels",
                with("short_channel_id", scid)).path("channels").size() == 2);
        flow.awaitMore();
        await("a payment over " + scid, () -> paysOver(third, scid));
    }

    private boolean paysOver(ClnProcess third, String scid) {
        JsonNode bill = third.api().call("decode", with("string", cln.api().invoice(5_000_000)));
        JsonNode own = third.api().call("listpeerchannels", with("id", hubId.toHex())).path("channels").path(0);
        String hash = bill.path("payment_hash").asText();
        ObjectNode payment = with("payment_hash", hash).put("payment_secret", bill.path("payment_secret").asText());
        payment.putArray("route").addObject().put("id", hubId.toHex()).put("amount_msat", 5_010_000).put("delay", 200)
                .put("channel", own.path("short_channel_id").asText());
        payment.withArray("route").addObject().put("id", cln.nodeId().toHex()).put("amount_msat", 5_000_000)
                .put("delay", 100).put("channel", scid);
        third.api().call("sendpay", payment);
        return third.outcome(hash) == Purse.PaymentState.SUCCEEDED;
    }

    /** By the hub's history of forwards, which names the channel by each of its ids. */
    private void assertBalancesAddUp() {
        await("the last HTLCs to go", () -> atCln().path("htlcs").isEmpty() && atHub().path("pending_htlcs").isEmpty());
        String other = hub.ask("listchannels").path("channels").valueStream()
                .filter(channel -> !channel.path("remote_pubkey").asText().equals(cln.nodeId().toHex()))
                .findFirst().orElseThrow().path("scid").asText();
        long peersMsat = atCln().path("total_msat").asLong() - atCln().path("to_us_msat").asLong();
        await("the history to add up to " + peersMsat, () -> peersMsat == (PeerProcess.PUSH_SAT + splicedSat) * 1000
                + hub.ask("fwdinghistory --start_time 1 --max_events 50000").path("forwarding_events").valueStream()
                        .mapToLong(forward -> forward.path("chan_id_in").asText().equals(other)
                                ? -forward.path("amt_out_msat").asLong() : forward.path("amt_in_msat").asLong()).sum());
        assertThat(atHub().path("local_balance").asLong()).isEqualTo(peersMsat / 1000);
        assertThat(atHub().path("capacity").asLong()).isEqualTo(atCln().path("total_msat").asLong() / 1000);
        assertThat(hub.onChainSat()).isEqualTo(walletSat);
        assertThat(hub.ask("walletbalance").path("locked_balance").asLong()).isZero();
    }

    /** The hub's commitment spends the funding output or, if the splice is mined first, the splice's. */
    @ParameterizedTest(name = "the splice is mined: {0}")
    @ValueSource(booleans = {false, true})
    void aForceCloseDuringAPendingSpliceIsSwept(boolean spliceIsMined) {
        JsonNode splice = hub.ask("splice in --chan_point " + opened + " --amt 500000 --json");
        network.awaitSpend(opened);
        String txid = splice.path("txid").asText();
        String raw = network.chain().call("getrawtransaction", txid).asText();
        if (!spliceIsMined) {
            network.chain().call("prioritisetransaction", txid, 0, -splice.path("fee_sat").asLong());
        }

        assertThat(hub.tell("closechannel --force --chan_point " + opened).status()).isZero();
        if (spliceIsMined) {
            network.chain().call("generateblock", "raw(6a)", List.of(raw));
        }
        network.mineUntil(() -> hub.ask("closedchannels").path("channels").size() == 1
                && hub.ask("pendingchannels").path("pending_force_closing_channels").isEmpty(),
                () -> hub.ask("pendingchannels").toString());

        assertThat(network.chain().call("gettxout", txid, 0).isNull()
                && network.chain().call("gettxout", txid, 1).isNull()).as("no change of the splice")
                .isEqualTo(!spliceIsMined);
        long feesSat = walletSat + PeerProcess.PUSH_SAT - hub.onChainSat();
        System.out.println("splice, close and sweep have cost " + feesSat + " sat");
        assertThat(feesSat).isBetween(1L, 15_000L);
        await("the leases to end", () -> hub.ask("walletbalance").path("locked_balance").asLong() == 0);
    }

    private String open(ClnProcess peer) {
        network.mine(1);
        peer.api().connect(hubId, hub.running().getFirst().lightning());
        await(peer + " to be connected", () -> peer.api().isConnected(hubId)
                && hub.awaitAnswer("listpeers").toString().contains(peer.nodeId().toHex()));
        String funding = peer.open(hubId, CommitmentType.ANCHORS);
        network.confirm(funding, () -> hub.channel(funding).path("active").asBoolean());
        return funding;
    }

    private JsonNode atHub() {
        return hub.awaitAnswer("listchannels --peer " + cln.nodeId().toHex()).path("channels").path(0);
    }

    private JsonNode atCln() {
        return cln.api().call("listpeerchannels", with("id", hubId.toHex())).path("channels").path(0);
    }

    private String channelId() {
        return atCln().path("channel_id").asText();
    }
}
