package lnhub.node;

import static lnhub.node.ImportedHub.succeed;
import static lnhub.node.InteropNetwork.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lnhub.node.signersetup.RunningSigner;
import lnhub.node.signersetup.SignerFolder;
import lnhub.ops.lnrpc.CommitmentType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A real lnd moves into a cluster while it has forwards in flight and force closes that it has not swept. It takes the
 * properties of {@link InteropImportIT}, and needs no Core Lightning.
 *
 * <pre>
 *     alice -- mover -- bob      settles and fails off chain, also while alice is away
 *                    -- carol    force closes after the move
 *                    -- dave     force closed by lnd
 *                    -- erin     has force closed
 * </pre>
 */
@Tag("interop")
@Timeout(1800)
class InteropBusyImportIT {
    private static final long INVOICE_SAT = 150_000;
    private static final long MOST_FEES_SAT = 100_000;
    private static final int BURIED = 6;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private ImportNetwork network;
    private LndProcess lnd;
    private LndProcess alice;
    private LndProcess carol;
    private ImportedHub hub;
    private RunningSigner signer;
    private final Map<String, String> fundings = new LinkedHashMap<>();
    private final List<HeldForward> settling = new ArrayList<>();
    private final List<HeldForward> failing = new ArrayList<>();
    private final List<HeldForward> expiring = new ArrayList<>();
    private HeldForward settlingOnChain;
    private long fundsSat;

    enum Start { PLAIN, KILLED, WITH_SIGNER }

    @BeforeEach
    void start() throws Exception {
        System.out.println("the nodes are in " + folder);
        network = new ImportNetwork(folder);
        network.start();
    }

    @AfterEach
    void stop() throws Exception {
        try (RunningSigner _ = signer) {
            network.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void whatIsUnderWayEndsInTheHub(Start start) throws Exception {
        runLnd();
        String invoice = lnd.api().invoice(INVOICE_SAT * 1000);
        JsonNode history = lnd.api().post("/v1/switch", LndProcess.json()).path("forwarding_events");
        hub = network.hub(lnd, 2);
        lnd.stop();
        assertThat(hub.run(lnd.folder).err()).contains("add --trust_import");
        hub.moveIn(lnd.folder, "--trust_import");
        alice.start();
        startHub(start);
        assertThat(hub.awaitAnswer("pendingchannels").path("pending_force_closing_channels").findValuesAsText(
                "channel_point")).containsExactlyInAnyOrder(fundings.get("dave"), fundings.get("erin"));
        assertThat(hub.ask("fwdinghistory").path("forwarding_events").findValues("fee_msat")).isNotEmpty()
                .isEqualTo(history.findValues("fee_msat"));
        sweepWallet();

        endHtlcs();
        ImportNetwork.requirePaid(alice, alice.api().pay(invoice));
        succeed(hub.tell("books check"));
        for (String peer : List.of("alice", "bob")) {
            succeed(hub.tell("closechannel --chan_point " + fundings.get(peer)));
            network.awaitSpend(fundings.get(peer));
        }
        network.mineUntil(() -> hub.awaitAnswer("closedchannels").path("channels").size() == fundings.size(),
                () -> hub.ask("pendingchannels").toString());
        System.out.println("the fees were " + (fundsSat + INVOICE_SAT - hub.onChainSat()) + " sat");
        assertThat(fundsSat + INVOICE_SAT - hub.onChainSat()).as("the fees").isBetween(1L, MOST_FEES_SAT);
        succeed(hub.tell("books check"));
        assertThat(hub.tell("books export").out()).contains(",import,outside,wallet,", ",wallet_fee,")
                .doesNotContain(",deposit,");
    }

    private void runLnd() throws Exception {
        lnd = network.lnd("mover", InteropImportIT.backends().findFirst().orElseThrow());
        alice = peer("alice", false);
        LndProcess bob = peer("bob", true);
        carol = peer("carol", false);
        LndProcess dave = peer("dave", true);
        LndProcess erin = peer("erin", false);
        HeldForward earlier = hold(alice, bob);
        earlier.settle();
        await("the forward to be in lnd's history", () -> earlier.status().equals("SUCCEEDED")
                && !lnd.api().post("/v1/switch", LndProcess.json()).path("forwarding_events").isEmpty()
                && lnd.api().get("/v1/channels").findValues("pending_htlcs").stream().allMatch(JsonNode::isEmpty));
        fundsSat = lnd.api().onChainSat() + fundings.values().stream()
                .mapToLong(funding -> ImportedFunds.balanceSat(lnd.channel(funding))).sum();

        settling.addAll(List.of(hold(alice, bob), hold(alice, bob), hold(alice, dave), hold(dave, bob)));
        failing.addAll(List.of(hold(alice, bob), hold(alice, bob)));
        expiring.addAll(List.of(hold(alice, carol), hold(alice, dave), hold(alice, erin)));
        settlingOnChain = hold(alice, carol);
        HeldForward paid = hold(alice, bob);
        HeldForward failed = hold(alice, bob);
        alice.stop();
        await("lnd to miss alice", () -> !lnd.api().isConnected(alice.nodeId()));
        paid.settle();
        failed.cancel();
        await("two outgoing HTLCs to end", () -> lnd.channel(fundings.get("bob")).path("pending_htlcs").size() == 5);
        settling.add(paid);
        failing.add(failed);
        lnd.forceClose(dave.nodeId(), fundings.get("dave"));
        erin.forceClose(lnd.nodeId(), fundings.get("erin"));
        network.awaitSpend(fundings.get("dave"));
        network.awaitSpend(fundings.get("erin"));
        for (int block = 0; block < BURIED; block++) {
            network.mine(1);
        }
        await("lnd to know both closes",
                () -> lnd.api().get("/v1/channels/pending").path("pending_force_closing_channels").size() == 2);
    }

    private LndProcess peer(String name, boolean openedByLnd) throws Exception {
        LndProcess peer = network.lndWithoutAliases(name);
        LndProcess opener = openedByLnd ? lnd : peer;
        LndProcess other = openedByLnd ? peer : lnd;
        fundings.put(name, network.open(opener, other, () -> opener.open(other.nodeId(), CommitmentType.ANCHORS)));
        return peer;
    }

    private HeldForward hold(LndProcess payer, LndProcess payee) {
        return HeldForward.start(payer, lnd, payee, fundings.get(payee.toString()));
    }

    private void startHub(Start start) throws Exception {
        hub.start();
        if (start == Start.KILLED) {
            for (NodeFile process : hub.running()) {
                hub.kill(process);
            }
            hub.start();
        }
        awaitActive();
        if (start == Start.WITH_SIGNER) {
            signer = hub.adopt(new SignerFolder(folder.resolve("signer")));
            hub.start();
            awaitActive();
        }
    }

    private void awaitActive() {
        hub.awaitSettled();
        await("the channels to be active", () -> Stream.of("alice", "bob", "carol")
                .allMatch(peer -> hub.channel(fundings.get(peer)).path("active").asBoolean()));
    }

    /** lnd's last sweep may be in the mempool. The hub's first one is replaced. */
    private void sweepWallet() throws IOException {
        network.mine(1);
        succeed(hub.sweep("--sat_per_vbyte=2", "--addresses=100"));
        await("the hub to see the sweep", () -> hub.ask("walletbalance").path("unconfirmed_balance").asLong() > 0);
        assertThat(hub.sweep("--sat_per_vbyte=4", "--addresses=100").out()).contains("It replaces");
        network.mine(1);
    }

    private void endHtlcs() {
        settling.forEach(HeldForward::settle);
        failing.forEach(HeldForward::cancel);
        await("the forwards off chain to end", () -> haveEnded(settling.subList(0, 2), "SUCCEEDED")
                && haveEnded(failing, "FAILED"));
        carol.forceClose(lnd.nodeId(), fundings.get("carol"));
        network.awaitSpend(fundings.get("carol"));
        network.mine(1);
        settlingOnChain.settle();
        settling.add(settlingOnChain);
        network.mineUntil(() -> haveEnded(settling, "SUCCEEDED") && haveEnded(expiring, "FAILED"),
                () -> hub.ask("pendingchannels").toString());
    }

    private static boolean haveEnded(List<HeldForward> forwards, String status) {
        return forwards.stream().allMatch(forward -> forward.status().equals(status));
    }
}
