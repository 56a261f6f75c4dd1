package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.peer.ZeroFeeOpenings;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Channels with zero-fee commitments between two hubs. On a real bitcoind, where there is one. */
@Tag("proof")
@Timeout(900)
class ZeroFeeIT {
    private static final String OFF = "channel { to-self-delay = 24, buried-depth = 3 }\n";
    private static final String ON = OFF + "channel.zero-fee-commitments = true\n";
    private static final String ZERO_FEE = "ZERO_FEE_COMMITMENTS";
    private static final String FEATURE = "41";
    private static final long CAPACITY_SAT = 2_000_000;
    private static final long HTLC_SAT = 200_000;
    /** What one side may pay on chain: less than any HTLC here is worth. */
    private static final long FEES_SAT = 60_000;
    private static final int MAX_BLOCKS = 400;

    @TempDir
    private Path folder;
    private TestNetwork network;
    private Cli alice;
    private Cli bob;

    @BeforeEach
    void chain() throws Exception {
        Optional<Path> bitcoind = BitcoindBinary.find();
        network = bitcoind.isPresent() ? TestNetwork.onBitcoind(folder, bitcoind.get()) : new TestNetwork(folder);
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void aChannelOutlastsTheSettingAndIsClosedMutually() {
        startFunded(ON);
        OutPoint funding = openUsable();
        assertThat(channel(bob).path("commit_fee").asLong()).isZero();
        Await.until("the feature in node_announcement", () ->
                bob.ask("getnodeinfo " + alice.node().nodeId()).at("/node/features").has(FEATURE));
        payBothWays();

        network.stop(alice.node());
        alice = start("alice", OFF);
        network.awaitUsable(alice.node(), 1);
        network.awaitUsable(bob.node(), 1);
        assertThat(alice.ask("getinfo").path("features").has(FEATURE)).isFalse();
        payBothWays();

        List<Long> before = List.of(wealthSat(alice), wealthSat(bob));
        close(funding, false);
        requireEnd("COOPERATIVE_CLOSE", "COOPERATIVE_CLOSE", before.getFirst(), before.getLast());
    }

    /** Of the two HTLCs each way, one is claimed with its preimage and one times out. */
    @Test
    void aForceCloseWithHtlcsBothWaysIsSwept() {
        startFunded(ON);
        OutPoint funding = openUsable();
        long aliceSat = wealthSat(alice);
        long bobSat = wealthSat(bob);
        List<CompletableFuture<Cli.Result>> payments = List.of(hold(alice, bob, 1, HTLC_SAT),
                hold(bob, alice, 2, 2 * HTLC_SAT), hold(alice, bob, 3, HTLC_SAT), hold(bob, alice, 4, HTLC_SAT));

        // Else bob hears alice's error and publishes too, and either commitment can be first in the mempool.
        alice.ask("disconnect " + bob.node().nodeId());
        String commitment = close(funding, true);
        Await.until("the commitment in the mempool", () -> !network.isUnspent(funding));
        assertThat(alice.ask("pendingchannels").at("/waiting_close_channels/0/channel/commitment_type").asText())
                .isEqualTo(ZERO_FEE);
        alice.ask("wallet bumpforceclosefee --sat_per_vbyte 40 --budget 30000 " + Balances.name(funding));
        Await.until("a child that pays for 40 sat/vB", () ->
                aliceSat - CAPACITY_SAT / 2 - wealthSat(alice) > 40 * 500);
        network.mine(1);
        assertThat(network.block(network.height()).transactions()).as("reward, commitment and child").hasSize(3)
                .anyMatch(tx -> tx.txid().reversed().toString().equals(commitment));
        bob.ask("settleinvoice " + preimage(1));
        alice.ask("settleinvoice " + preimage(2));

        requireEnd("LOCAL_FORCE_CLOSE", "REMOTE_FORCE_CLOSE", aliceSat + HTLC_SAT, bobSat - HTLC_SAT);
        assertThat(payments).map(payment -> Await.get(payment).status() == 0).containsExactly(true, true, false, false);
    }

    @Test
    void noneIsOpenedBelowTheReserveOrWithoutTheFeature() {
        alice = start("alice", ON);
        bob = start("bob", ON);
        network.fund(alice.node(), 4);
        connect();
        assertThat(refusal(alice, bob, "")).as("bob's wallet is empty").contains("not accepted at the moment");
        assertThat(refusal(bob, alice, "--channel_type zero-fee ")).contains("fee reserve with this channel");
        alice.ask(open(bob, "--channel_type anchors "));
        assertThat(pendingTypes()).containsExactly("ANCHORS");

        network.stop(bob.node());
        bob = start("bob", OFF);
        connect();
        assertThat(refusal(alice, bob, "--channel_type zero-fee ")).contains("the peer does not offer");
        assertThat(refusal(bob, alice, "--channel_type zero-fee ")).contains("zero-fee-commitments is off");
        alice.ask(open(bob, ""));
        assertThat(pendingTypes()).containsExactly("ANCHORS", "ANCHORS");
    }

    @Test
    void aBatchAndFundmaxGetThemToo() {
        startFunded(ON);
        String channel = "{\"node_pubkey\":\"" + bob.node().nodeId() + "\",\"local_funding_amount\":1000000";
        alice.ask("batchopenchannel --sat_per_vbyte 2 [" + channel + "}," + channel + "}]");
        assertThat(pendingTypes()).containsExactly(ZERO_FEE, ZERO_FEE);
        network.mine(1);
        alice.ask("openchannel --sat_per_vbyte 2 --fundmax --channel_type zero-fee " + bob.node().nodeId());
        assertThat(pendingTypes()).containsExactly(ZERO_FEE, ZERO_FEE, ZERO_FEE);
    }

    private Cli start(String alias, String settings) {
        return new Cli(network.start(network.configure(alias, settings)));
    }

    private void startFunded(String alicesSettings) {
        alice = start("alice", alicesSettings);
        bob = start("bob", ON);
        network.fund(List.of(alice.node(), bob.node()), 3);
        connect();
        awaitWallet(bob);
    }

    /** A peer's open_channel is judged by the balance of the last poll. */
    private static void awaitWallet(Cli fundee) {
        ZeroFeeOpenings openings = fundee.node().assembly().actors().zeroFee();
        Await.until("the wallet to be polled", () ->
                openings.polledSat().getAsLong() > openings.reserveSat().getAsLong());
    }

    private void connect() {
        network.connect(alice.node(), bob.node().nodeId(), bob.node().lightningAddress());
        network.awaitConnected(bob.node(), alice.node().nodeId());
    }

    private static String open(Cli to, String options) {
        return "openchannel --sat_per_vbyte 2 " + options + to.node().nodeId() + " " + CAPACITY_SAT + " "
                + CAPACITY_SAT / 2;
    }

    private static String refusal(Cli from, Cli to, String options) {
        Cli.Result result = from.run(open(to, options));
        assertThat(result.status()).as("%s", result).isOne();
        return result.err();
    }

    private List<String> pendingTypes() {
        return alice.ask("pendingchannels").findValuesAsText("commitment_type");
    }

    private OutPoint openUsable() {
        OutPoint funding;
        try (Operator operator = new Operator(alice.node().client())) {
            funding = operator.open(bob.node().nodeId(), CAPACITY_SAT, CAPACITY_SAT / 2);
        }
        Await.until("the funding transaction", () -> network.isUnspent(funding));
        network.mine(TestNetwork.DEPTH);
        for (Cli side : List.of(alice, bob)) {
            network.awaitUsable(side.node(), 1);
            assertThat(channel(side).path("commitment_type").asText()).isEqualTo(ZERO_FEE);
            assertThat(channel(side).at("/local_constraints/max_accepted_htlcs").asInt()).isEqualTo(114);
            Await.until("the change", () -> side.ask("walletbalance").path("unconfirmed_balance").asLong() == 0);
        }
        return funding;
    }

    private static JsonNode channel(Cli side) {
        return side.ask("listchannels").at("/channels/0");
    }

    private void payBothWays() {
        alice.ask("payinvoice " + bob.invoice("--amt_msat 70000500"));
        bob.ask("payinvoice " + alice.invoice("--amt 30000"));
        Await.until("rest", () -> Balances.of(alice.node()).atRest() && Balances.of(bob.node()).atRest());
    }

    private static Bytes32 preimage(int number) {
        return Hashes.sha256(new byte[] {(byte) number});
    }

    private static CompletableFuture<Cli.Result> hold(Cli payer, Cli payee, int number, long sat) {
        Bytes32 hash = Hashes.sha256(preimage(number).toArray());
        String invoice = payee.ask("addholdinvoice " + hash + " " + sat).path("payment_request").asText();
        CompletableFuture<Cli.Result> payment =
                CompletableFuture.supplyAsync(() -> payer.run("payinvoice " + invoice), Thread::startVirtualThread);
        Await.until("the HTLC", () -> payee.ask("lookupinvoice " + hash).path("state").asText().equals("ACCEPTED"));
        return payment;
    }

    private String close(OutPoint funding, boolean force) {
        try (Operator operator = new Operator(alice.node().client())) {
            return operator.close(funding, force);
        }
    }

    private static long wealthSat(Cli side) {
        try (Operator operator = new Operator(side.node().client())) {
            return OnChainNetwork.wealthSat(operator);
        }
    }

    private static String closeType(Cli side) {
        return side.ask("closedchannels").at("/channels/0/close_type").asText();
    }

    private static boolean isSwept(Cli side) {
        return !closeType(side).isEmpty() && side.ask("pendingchannels").findValues("channel").isEmpty();
    }

    private void requireEnd(String alicesType, String bobsType, long aliceSat, long bobSat) {
        int end = network.height() + MAX_BLOCKS;
        while (!Await.holds("the end", Duration.ofMillis(500), () -> isSwept(alice) && isSwept(bob))) {
            assertThat(network.height()).as("the channel has not ended").isLessThan(end);
            network.mine(2);
        }
        assertThat(List.of(closeType(alice), closeType(bob))).containsExactly(alicesType, bobsType);
        assertThat(wealthSat(alice)).as("alice").isBetween(aliceSat - FEES_SAT, aliceSat + 1);
        assertThat(wealthSat(bob)).as("bob").isBetween(bobSat - FEES_SAT, bobSat + 1);
    }
}
