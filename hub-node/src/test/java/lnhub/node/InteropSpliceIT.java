package lnhub.node;

import static lnhub.node.ClnPeer.with;
import static lnhub.node.InteropNetwork.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A hub splices its channels with a real Core Lightning and a real Eclair, and forwards over them. It takes the
 * properties of {@link InteropImportIT}, and -Dinterop.eclair=FILE for eclair-node.sh.
 */
@Tag("interop")
@Timeout(1800)
class InteropSpliceIT {
    private static final long UTXO_SAT = 5_000_000;
    private static final int UTXOS = 3;
    private static final int ANNOUNCED_BLOCKS = 6;
    private static final int ECLAIR_DEPTH = 8;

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

    /** The other end of the channel that is spliced. */
    enum Peer {
        CORE_LIGHTNING, ECLAIR
    }

    private void start(int processes) throws Exception {
        System.out.println("the nodes are in " + folder);
        network = new ImportNetwork(folder);
        network.start();
        hub = network.hub(processes);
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
        start(2);
        ClnProcess third = network.cln("third");
        open(third);
        hub.ask("updatechanpolicy --base_fee_msat 2000 --fee_rate_ppm 777 --time_lock_delta 80 --chan_point " + opened);
        try (PaymentFlow flow = new PaymentFlow(third, cln)) {
            flow.awaitMore();

            String command = "splice in --chan_point " + opened + " --amt 500000 --request-id first --json";
            JsonNode first = hub.ask(command);
            assertThat(hub.ask(command)).as("the same request again").isEqualTo(first);
            flow.awaitMore();
            JsonNode replaced = hub.ask("splice bump --chan_point " + opened + " --sat_per_vbyte 10 --json");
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
        spliceOutUnsigned(cln, channelId());
        String parent = atHub().path("channel_point").asText();
        NodeFile host = hub.host(cln.nodeId()).orElseThrow();
        hub.kill(host);
        await("Core Lightning to notice", () -> !cln.api().isConnected(hubId));
        assertThat(network.chain().isUnspent(parent)).as("the splice is not signed yet").isTrue();
        hub.restart(host);
    }

    private void spliceOutUnsigned(ClnProcess cln, String channelId) {
        String psbt = cln.api().call("addpsbtoutput", with("satoshi", "150000sat")).path("psbt").asText();
        JsonNode step = cln.api().call("splice_init", with("channel_id", channelId).put("relative_amount", -151_500)
                .put("initialpsbt", psbt).put("force_feerate", true));
        do {
            step = cln.api().call("splice_update", with("channel_id", channelId).put("psbt", psbt(step)));
        } while (!step.path("commitments_secured").asBoolean());
        await("the hub to sign", () -> atHub(cln).path("pending_splices").size() == 1);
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
        await("a payment over " + scid, () -> paysOver(third, scid, cln, 5_000_000));
    }

    private boolean paysOver(ClnProcess third, String scid, PeerProcess payee, long amountMsat) {
        JsonNode bill = third.api().call("decode", with("string", payee.api().invoice(amountMsat)));
        JsonNode own = third.api().call("listpeerchannels", with("id", hubId.toHex())).path("channels").path(0);
        String hash = bill.path("payment_hash").asText();
        ObjectNode payment = with("payment_hash", hash).put("payment_secret", bill.path("payment_secret").asText());
        payment.putArray("route").addObject().put("id", hubId.toHex()).put("amount_msat", amountMsat * 1002 / 1000)
                .put("delay", 200).put("channel", own.path("short_channel_id").asText());
        payment.withArray("route").addObject().put("id", payee.nodeId().toHex()).put("amount_msat", amountMsat)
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
    void aForceCloseDuringAPendingSpliceIsSwept(boolean spliceIsMined) throws Exception {
        start(2);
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

    /** One channel goes through all steps, since the nodes take long to start. */
    @ParameterizedTest
    @EnumSource
    void aSmallChannelGrowsAndShrinks(Peer kind) throws Exception {
        start(1);
        PeerProcess peer = kind == Peer.ECLAIR ? network.eclair("eclair") : network.cln("peer");
        String channel = openSmall(peer);
        hub.ask("updatechanpolicy --base_fee_msat 1000 --fee_rate_ppm 100 --time_lock_delta 80");

        JsonNode grown = splice("in --amt 280000", channel, 5);
        // Eclair allows 45 % of the first capacity in flight, for good.
        assertThat(grown.path("warnings").valueStream().map(JsonNode::asText)).hasSize(kind == Peer.ECLAIR ? 1 : 0)
                .allMatch(text -> text.startsWith("the peer accepts at most 54,000 sat"));
        long amountMsat = kind == Peer.ECLAIR ? 50_000_000 : 150_000_000;
        lock(peer, grown);
        forwardAndPayBack(peer, amountMsat);

        for (int satPerVbyte : new int[] {5, 10}) {
            lock(peer, splice("out --amt 20000", channel, satPerVbyte));
        }

        JsonNode replaced = abortAndBump(kind, peer, channel);
        hub.stop();
        hub.start();
        awaitActive(peer);
        peer.stop();
        peer.start();
        awaitActive(peer);
        lock(peer, replaced);

        if (peer instanceof ClnProcess lightningd) {
            reconnectWhileSigning(lightningd);
        }
        forwardAndPayBack(peer, amountMsat);
        assertThat(hub.ask("closedchannels").path("channels")).isEmpty();
        await("the leases to end", () -> hub.ask("walletbalance").path("locked_balance").asLong() == 0);
        assertThat(hub.tell("books check").status()).isZero();
    }

    private String openSmall(PeerProcess peer) {
        network.mine(1);
        hub.ask("connect " + peer.nodeId().toHex() + "@" + NodeFile.text(peer.address));
        hub.ask("openchannel --node_key " + peer.nodeId().toHex() + " --local_amt 120000 --sat_per_vbyte 5");
        String channel = hub.ask("pendingchannels").at("/pending_open_channels/0/channel/channel_point").asText();
        await("the funding transaction", () -> network.chain().isUnspent(channel));
        network.mine(ECLAIR_DEPTH);
        awaitActive(peer);
        return channel;
    }

    /** While a splice is pending, Eclair names the channel by the latest candidate. */
    private void awaitActive(PeerProcess peer) {
        await("the channel with " + peer, () -> {
            JsonNode ours = atHub(peer);
            return ours.path("active").asBoolean() && peer.api().isConnected(hubId)
                    && Stream.concat(Stream.of(ours.path("channel_point").asText()),
                                    ours.findValuesAsText("new_channel_point").stream())
                            .flatMap(point -> peer.api().channel(hubId, point).stream())
                            .anyMatch(theirs -> theirs.usable() || theirs.state().equals("CHANNELD_AWAITING_SPLICE"));
        });
    }

    private JsonNode splice(String verb, String channel, int satPerVbyte) {
        JsonNode splice = hub.ask("splice " + verb + " --json --chan_point " + channel + " --sat_per_vbyte "
                + satPerVbyte);
        await("the splice in the mempool", () -> network.chain().isUnspent(splice.path("channel_point").asText()));
        return splice;
    }

    private void lock(PeerProcess peer, JsonNode splice) {
        network.mine(ECLAIR_DEPTH);
        await("the lock", () -> atHub(peer).path("channel_point").equals(splice.path("channel_point")));
        awaitActive(peer);
    }

    private void forwardAndPayBack(PeerProcess peer, long amountMsat) {
        long id = atHub(peer).path("scid").asLong();
        String scid = (id >>> 40) + "x" + (id >>> 16 & 0xFFFFFF) + "x" + (id & 0xFFFF);
        await("the third node to learn that " + scid + " carries it", () -> cln.api()
                .call("listchannels", with("short_channel_id", scid)).path("channels").valueStream()
                .anyMatch(half -> half.path("source").asText().equals(hubId.toHex())
                        && half.path("htlc_maximum_msat").asLong() >= amountMsat));
        assertThat(paysOver(cln, scid, peer, amountMsat)).isTrue();
        await("the HTLC to go", () -> atHub(peer).path("pending_htlcs").isEmpty());
        assertThat(paysOver(cln, scid, peer, 20_000_000)).as("more than the peer's reserve").isTrue();
        await("the HTLC to go", () -> atHub(peer).path("pending_htlcs").isEmpty());
        String invoice = hub.ask("addinvoice --amt_msat " + amountMsat).path("payment_request").asText();
        ImportNetwork.requirePaid(peer, peer.payOver(hubId, atHub(peer).path("channel_point").asText(), invoice));
        await("the HTLC to go", () -> atHub(peer).path("pending_htlcs").isEmpty());
    }

    /** Core Lightning aborts a splice of its own, and Eclair our replacement within three blocks. */
    private JsonNode abortAndBump(Peer kind, PeerProcess peer, String channel) {
        if (peer instanceof ClnProcess lightningd) {
            String id = lightningd.api().find(hubId, atHub(peer).path("channel_point").asText()).orElseThrow()
                    .path("channel_id").asText();
            lightningd.api().call("splice_init", with("channel_id", id).put("relative_amount", -2_000));
            ObjectNode abort = LndProcess.json();
            abort.putArray("channel_ids").add(id);
            lightningd.api().call("abort_channels", abort);
            awaitActive(peer);
        }
        splice("in --amt 100000", channel, 5);
        if (kind == Peer.ECLAIR) {
            assertThat(hub.tell("splice bump --sat_per_vbyte 10 --chan_point " + channel).err())
                    .contains("the peer has aborted the splice", "next attempt available after");
            for (int block = 0; block < 3; block++) {
                network.chain().call("generateblock", "raw(6a)", List.of());
            }
            network.mine(0);
        }
        JsonNode replaced = splice("bump", channel, 10);
        assertThat(atHub(peer).path("pending_splices").findValuesAsText("local_contribution_sat"))
                .containsExactly("100000", "100000");
        return replaced;
    }

    /** The signatures are exchanged over the next connection, which must last. */
    private void reconnectWhileSigning(ClnProcess peer) throws IOException {
        assertThat(paysOver(cln, peer.api().find(hubId, atHub(peer).path("channel_point").asText()).orElseThrow()
                .path("short_channel_id").asText(), peer, 180_000_000)).isTrue();
        await("the HTLC to go", () -> atHub(peer).path("pending_htlcs").isEmpty());
        String parent = atHub(peer).path("channel_point").asText();
        spliceOutUnsigned(peer, peer.api().find(hubId, parent).orElseThrow().path("channel_id").asText());
        Path log = folder.resolve(peer + ".log");
        int before = Files.readString(log).length();

        peer.api().disconnect(hubId);

        network.awaitSpend(parent);
        network.mine(ECLAIR_DEPTH);
        await("the lock", () -> !atHub(peer).path("channel_point").asText().equals(parent));
        awaitActive(peer);
        assertThat(Files.readString(log).substring(before).lines().filter(line -> line.contains("WIRE_WARNING")))
                .isEmpty();
        lock(peer, splice("in --amt 200000", parent, 5));
    }

    /** Eclair has another funding key on each splice, so the new funding output is known only when it is spent. */
    @Test
    void aBackupFromBeforeEclairsSplicesFindsTheClose() throws Exception {
        start(1);
        EclairProcess eclair = network.eclair("eclair");
        String channel = openSmall(eclair);
        Path backup = folder.resolve("earlier.backup");
        ImportedHub.succeed(hub.tell("exportchanbackup --chan_point " + channel + " --output_file " + backup));
        String id = eclair.api().call("channels").at("/0/channelId").asText();
        for (int splices = 0; splices < 2; splices++) {
            String parent = atHub(eclair).path("channel_point").asText();
            eclair.api().call("splicein", "channelId", id, "amountIn", "200000");
            network.awaitSpend(parent);
            network.mine(ECLAIR_DEPTH);
            await("the lock", () -> !atHub(eclair).path("channel_point").asText().equals(parent));
            awaitActive(eclair);
        }
        JsonNode last = atHub(eclair);
        hub.stop();

        hub = network.hub(null, 1, Optional.of(Files.readString(hub.folder().resolve("seed.txt"))), "");
        hub.start();
        hub.awaitAnswer("restorechanbackup --single_file " + backup);
        network.awaitSpend(last.path("channel_point").asText());
        network.mineUntil(() -> hub.ask("closedchannels").path("channels").size() == 1,
                () -> hub.ask("pendingchannels").toString());

        JsonNode closed = hub.ask("closedchannels").at("/channels/0");
        assertThat(closed.path("channel_point")).isEqualTo(last.path("channel_point"));
        assertThat(closed.path("settled_balance").asLong()).isEqualTo(last.path("local_balance").asLong());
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
        return atHub(cln);
    }

    private JsonNode atHub(PeerProcess peer) {
        return hub.awaitAnswer("listchannels --peer " + peer.nodeId().toHex()).path("channels").path(0);
    }

    private JsonNode atCln() {
        return cln.api().call("listpeerchannels", with("id", hubId.toHex())).path("channels").path(0);
    }

    private String channelId() {
        return atCln().path("channel_id").asText();
    }
}
