package lnhub.node;

import static lnhub.node.ClnPeer.with;
import static lnhub.node.InteropNetwork.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import lnhub.node.seed.SeedFile;
import lnhub.node.signersetup.RunningSigner;
import lnhub.node.signersetup.SignerFolder;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster with channels to a real lnd and Core Lightning adopts a signer, works through it, and goes back. It takes
 * the properties of {@link InteropImportIT}.
 */
@Tag("interop")
@Timeout(1800)
class InteropAdoptionIT {

    private static final long UTXO_SAT = 5_000_000;
    private static final int UTXOS = 4;
    private static final long HELD_SAT = 100_000;
    private static final long MOST_FEES_SAT = 40_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private ImportNetwork network;
    private ImportedHub hub;
    private PublicKey hubId;
    private LndProcess lnd;
    private ClnProcess cln;
    private SignerFolder signer;
    private RunningSigner running;

    @BeforeEach
    void start() throws Exception {
        System.out.println("the nodes are in " + folder);
        network = new ImportNetwork(folder);
        network.start();
        hub = network.hub(2);
        startHub();
        hubId = hub.running().getFirst().nodeId();
        network.chain().pay(hub.ask("newaddress p2wkh").path("address").asText(), UTXOS, UTXO_SAT);
        lnd = network.lndWithoutAliases("lnd");
        cln = network.cln("cln");
        signer = new SignerFolder(folder.resolve("signer"));
    }

    @AfterEach
    void stop() throws Exception {
        try (RunningSigner _ = running) {
            network.close();
        }
    }

    @Test
    void adoptsForwardsSplicesClosesAndGoesBack() throws Exception {
        String lasting = openFrom(lnd);
        String spliced = openFrom(cln);
        Closed closed = new Closed(openFrom(lnd), openFrom(lnd), openFrom(lnd), openFrom(cln), openFrom(cln));
        forwardBothWays();

        running = hub.adopt(signer);
        startHub();
        forwardBothWays();
        try (PaymentFlow flow = new PaymentFlow(lnd, cln)) {
            for (String verb : List.of("in --amt 500000", "out --amt 200000")) {
                String next = hub.ask("splice " + verb + " --json --chan_point " + spliced).path("channel_point")
                        .asText();
                network.awaitSpend(spliced);
                flow.awaitMore();
                network.mine(TestNetwork.DEPTH);
                await("the lock", () -> hub.channel(next).path("active").asBoolean());
                flow.awaitMore();
                spliced = next;
            }
        }
        String parent = spliced;
        cln.api().call("splicein", with("channel", cln.api().find(hubId, parent).orElseThrow().path("channel_id")
                .asText()).put("amount", "400000"));
        network.awaitSpend(parent);
        network.mine(TestNetwork.DEPTH);
        await("the peer's splice to lock", () -> hub.channel(parent).isMissingNode());

        closeInEachWay(closed);
        forwardBothWays();
        JsonNode status = Cli.json("status", tellSigner("status --json"));
        assertThat(status.path("refusals")).isEmpty();
        assertThat(status.path("stopped").asBoolean()).isFalse();
        assertThat(status.at("/budget/used_sat").asLong()).isZero();
        assertThat(status.at("/in_flight/used_sat").asLong()).isZero();

        goBack();
        forwardBothWays();
        ImportedHub.succeed(hub.tell("closechannel --chan_point " + lasting));
        network.awaitSpend(lasting);
        ImportedHub.succeed(hub.tell("books check"));
    }

    /** Channels from before the adoption, by how they end. */
    private record Closed(String byLnd, String forcedByLnd, String forcedOnLnd, String byCln, String forcedOnCln) {
        List<String> all() {
            return List.of(byLnd, forcedByLnd, forcedOnLnd, byCln, forcedOnCln);
        }
    }

    /** The hub also opens a channel to each peer and closes it mutually. Its force close with lnd has an HTLC. */
    private void closeInEachWay(Closed closed) {
        await("the last HTLCs to go", () -> hub.ask("listchannels").findValues("pending_htlcs").stream()
                .allMatch(JsonNode::isEmpty));
        long expectedSat = hub.onChainSat()
                + closed.all().stream().mapToLong(each -> hub.channel(each).path("local_balance").asLong()).sum();
        List<String> own = List.of(openTo(lnd), openTo(cln));
        own.forEach(funding -> ImportedHub.succeed(hub.tell("closechannel --chan_point " + funding)));
        lnd.api().close(hubId, closed.byLnd);
        cln.api().close(hubId, closed.byCln);
        holdPayment(closed.forcedOnLnd);
        for (String funding : List.of(closed.forcedOnLnd, closed.forcedOnCln)) {
            ImportedHub.succeed(hub.tell("closechannel --force --chan_point " + funding));
        }
        lnd.forceClose(hubId, closed.forcedByLnd);
        Stream.concat(own.stream(), closed.all().stream()).forEach(network::awaitSpend);
        network.mineUntil(() -> hub.ask("closedchannels").path("channels").size() == own.size() + closed.all().size()
                && hub.ask("pendingchannels").path("pending_force_closing_channels").isEmpty(),
                () -> hub.ask("pendingchannels").toString());
        assertThat(expectedSat - hub.onChainSat()).as("the fees").isBetween(1L, MOST_FEES_SAT);
    }

    private void holdPayment(String funding) {
        String payment = "payinvoice -f --json --outgoing_chan_id " + hub.scid(funding) + " "
                + lnd.heldInvoice(hubId, HELD_SAT * 1000);
        Thread.ofPlatform().daemon().start(() -> hub.tell(payment));
        await("the HTLC to be held", () -> lnd.committedHtlcs(hubId, funding) == 1);
    }

    private void goBack() throws Exception {
        hub.stop();
        running.close();
        running = null;
        for (Path each : hub.folders()) {
            Files.copy(signer.path().resolve(SeedFile.NAME), each.resolve(SeedFile.NAME));
            Path settings = each.resolve("node.conf");
            Files.writeString(settings, Files.readString(settings).replaceAll("(?m)^hub.signer.address.*$", ""));
        }
        startHub();
    }

    private void startHub() throws Exception {
        hub.start();
        hub.awaitSettled();
    }

    private Cli.Result tellSigner(String line) {
        return SignerOperator.run(line + " --config " + signer.settings());
    }

    private void forwardBothWays() {
        await("all channels to be active", () -> hub.awaitAnswer("listchannels").path("channels").valueStream()
                .allMatch(channel -> channel.path("active").asBoolean()));
        try (PaymentFlow flow = new PaymentFlow(lnd, cln)) {
            flow.awaitMore();
        }
        await("a payment each way", () -> PaymentFlow.pays(lnd, cln) && PaymentFlow.pays(cln, lnd));
    }

    private String openFrom(PeerProcess peer) {
        network.mine(1);
        if (!peer.api().isConnected(hubId)) {
            peer.api().connect(hubId, hub.running().getFirst().lightning());
        }
        await(peer + " to be connected", () -> peer.api().isConnected(hubId)
                && hub.awaitAnswer("listpeers").toString().contains(peer.nodeId().toHex()));
        return confirmed(peer.open(hubId, CommitmentType.ANCHORS));
    }

    private String openTo(PeerProcess peer) {
        hub.ask("openchannel --node_key " + peer.nodeId().toHex() + " --local_amt 1000000 --sat_per_vbyte 5");
        return confirmed(hub.ask("pendingchannels").at("/pending_open_channels/0/channel/channel_point").asText());
    }

    private String confirmed(String funding) {
        network.confirm(funding, () -> hub.channel(funding).path("active").asBoolean());
        return funding;
    }
}
