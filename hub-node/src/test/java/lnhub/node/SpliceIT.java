package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.protocol.crypto.Hashes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code hub splice} between two hubs on a real bitcoind. */
@Tag("ci")
@Timeout(600)
class SpliceIT {
    private static final String SETTINGS = "channel { to-self-delay = 24, buried-depth = 6 }\n";
    private static final String BACKUP = "data/chain/bitcoin/regtest/channel.backup";
    private static final long HALF_SAT = 1_000_000;
    private static final int MAX_BLOCKS = 60;

    @TempDir
    private Path folder;
    private TestNetwork network;
    private LiveChain bitcoind;
    private Cli alice;
    private Cli bob;
    private String opened;

    @BeforeEach
    void open() throws Exception {
        Optional<Path> binary = BitcoindBinary.find();
        assumeTrue(binary.isPresent(), BitcoindBinary.HOW_TO_GET_ONE);
        network = TestNetwork.onBitcoind(folder, binary.get());
        bitcoind = network.bitcoind();
        alice = start("alice");
        bob = start("bob");
        network.fund(List.of(alice.node(), bob.node()), 3);
        network.connect(alice.node(), bob.node().nodeId(), bob.node().lightningAddress());
        opened = Balances.name(network.open(alice.node(), bob.node().nodeId(), 2 * HALF_SAT, HALF_SAT * 1000));
        network.mine(TestNetwork.DEPTH);
        awaitUsable();
    }

    @AfterEach
    void stop() {
        if (network != null) {
            bitcoind.close();
            network.close();
        }
    }

    @Test
    void aReplacedSpliceThatAReorganisationBringsBackIsLocked() {
        assertThat(refusal("splice out --amt 990000")).contains("channel reserve");
        assertThat(refusal("splice bump")).contains("no splice is pending");
        assertThat(refusal("splice in --amt 99000000000")).contains("insufficient funds");
        assertThat(lockedSat()).isZero();

        JsonNode first = splice("splice in --amt 500000 --sat_per_vbyte 2");
        String firstRaw = awaitRaw(first);
        assertThat(refusal("splice out --amt 10000")).contains("a splice is pending");
        assertThat(refusal("splice bump --sat_per_vbyte 2")).contains("too low to replace");
        JsonNode second = splice("splice bump --sat_per_vbyte 5");
        awaitRaw(second);
        assertThat(channel(bob).path("pending_splices").findValuesAsText("new_channel_point"))
                .containsExactly(first.path("channel_point").asText(), second.path("channel_point").asText());
        payBothWays();

        network.mine(1);
        Await.until("its block", () -> channel(bob).at("/pending_splices/1/confirmation_height").asInt() > 0);
        network.stop(alice.node());
        bitcoind.call("invalidateblock", bitcoind.call("getbestblockhash").asText());
        bitcoind.call("generateblock", "raw(6a)", List.of(firstRaw));
        alice = start("alice");
        awaitUsable();
        payBothWays();

        network.mine(5);
        for (Cli side : List.of(alice, bob)) {
            Await.until("the lock", () -> channel(side).path("channel_point").equals(first.path("channel_point")));
            assertThat(channel(side).path("capacity").asLong()).isEqualTo(2 * HALF_SAT + 500_000);
            assertThat(channel(side).at("/former_channel_points/0").asText()).isEqualTo(opened);
        }
        payBothWays();
        Await.until("the announcement", () -> bob.run("getchaninfo " + channel(bob).path("scid").asText()).out()
                .contains("2500000"));
        assertThat(lockedSat()).isZero();
        Books.requireBalanced(alice.node(), bob.node());
        assertThat(Books.kinds(alice.node())).containsEntry("splice_fee", 1000 * first.path("fee_sat").asLong());

        alice.ask("closechannel --sat_per_vbyte 2 --chan_point " + opened);
        mineUntil(() -> bob.ask("closedchannels").path("channels").size() == 1);
        assertThat(bob.ask("closedchannels").at("/channels/0/settled_balance").asLong()).isEqualTo(HALF_SAT);
    }

    @Test
    void aUtxoStaysLeasedAcrossARestartUntilTheCloseThatHasOutdoneItsSpliceIsBuried() {
        JsonNode splice = splice("splice in --amt 500000 --sat_per_vbyte 2");
        String raw = awaitRaw(splice);
        JsonNode input = bitcoind.call("decoderawtransaction", raw).at("/vin/1");
        String utxo = input.path("txid").asText() + ":" + input.path("vout").asInt();

        bitcoind.call("prioritisetransaction", splice.path("txid").asText(), 0, -splice.path("fee_sat").asLong());
        bob.ask("closechannel --force --chan_point " + opened);
        Await.until("the commitment to replace the splice", () -> bitcoind.isUnspent(utxo));
        network.mine(1);

        network.stop(alice.node());
        alice = start("alice");

        Await.until("the lease", () -> leased().equals(List.of(utxo)));
        assertThat(alice.run("wallet releaseoutput " + utxo).status()).isOne();
        mineUntil(() -> leased().isEmpty());
        assertThat(bitcoind.isUnspent(utxo)).isTrue();
    }

    /** Both ends have published their commitment on the old funding output, and miners have the splice. */
    @Test
    void aForceCloseMovesToTheSpliceThatIsMinedFirst() {
        JsonNode splice = splice("splice in --amt 500000 --sat_per_vbyte 50");
        String raw = awaitRaw(splice);
        alice.ask("closechannel --force --chan_point " + opened);
        Await.until("bob to close too", () -> bob.ask("listchannels").path("channels").isEmpty());

        bitcoind.call("generateblock", "raw(6a)", List.of(raw));
        Await.until("a commitment", () -> !bitcoind.isUnspent(splice.path("channel_point").asText()));
        network.mine(8);

        for (Cli side : List.of(alice, bob)) {
            mineUntil(() -> side.ask("pendingchannels").path("pending_force_closing_channels").isEmpty());
            assertThat(side.ask("closedchannels").at("/channels/0/capacity").asLong()).isEqualTo(2_500_000);
            Books.requireBalanced(side.node());
        }
    }

    /** The mempool rates the splice above all that a replacement can pay, and miners leave it out. */
    @Test
    void aForceCloseIsPublishedOnTopOfASpliceThatItCannotReplace() {
        byte[] preimage = new byte[32];
        new SecureRandom().nextBytes(preimage);
        String invoice = alice.ask("addholdinvoice " + Hashes.sha256(preimage).toHex() + " 200000")
                .path("payment_request").asText();
        Cli payer = bob;
        Thread.startVirtualThread(() -> payer.run("payinvoice " + invoice));
        Await.until("the HTLC", () -> alice.ask("listinvoices").at("/invoices/0/state").asText().equals("ACCEPTED"));
        int expiry = channel(alice).at("/pending_htlcs/0/expiration_height").asInt();
        JsonNode splice = bob.ask("splice in --amt 500000 --sat_per_vbyte 2 --json --chan_point " + opened);
        awaitRaw(splice);
        Await.until("both to have signed", () -> channel(alice).path("pending_splices").size() == 1);
        bitcoind.call("prioritisetransaction", splice.path("txid").asText(), 0, 10_000_000);
        network.stop(bob.node());
        alice.ask("settleinvoice " + HexFormat.of().formatHex(preimage));
        alice.ask("closechannel --force --chan_point " + opened);

        while (bitcoind.call("getblockcount").asInt() < expiry - 8) {
            bitcoind.call("generateblock", "raw(6a)", List.of());
        }

        Await.until("the commitment and its child", () -> bitcoind
                .spenderInMempool(splice.path("channel_point").asText()).filter(commitment ->
                        !bitcoind.call("getmempoolentry", commitment).path("spentby").isEmpty()).isPresent());
        assertThat(bitcoind.spenderInMempool(opened)).contains(splice.path("txid").asText());
    }

    /** The file is copied at the moment when the splice is signed, and the hub is lost before it confirms. */
    @Test
    void theBackupHasTheSpliceWhenItIsSigned() throws IOException {
        JsonNode splice = splice("splice in --amt 500000 --sat_per_vbyte 2");
        Path config = network.configure("again", SETTINGS);
        Path copy = network.folder("again").resolve(BACKUP);
        Files.createDirectories(copy.getParent());
        Files.copy(network.folder("alice").resolve(BACKUP), copy);
        Files.copy(network.folder("alice").resolve("seed.txt"), network.folder("again").resolve("seed.txt"));
        awaitRaw(splice);
        network.stop(alice.node());
        network.mine(TestNetwork.DEPTH);

        alice = new Cli(network.start(config));
        assertThat(alice.run("restorechanbackup --multi_file " + copy).status()).isZero();
        network.connect(alice.node(), bob.node().nodeId(), bob.node().lightningAddress());
        mineUntil(() -> alice.ask("closedchannels").path("channels").size() == 1);

        assertThat(alice.ask("closedchannels").at("/channels/0/settled_balance").asLong())
                .isBetween(HALF_SAT + 490_000, HALF_SAT + 500_000);
        Books.requireBalanced(alice.node());
        assertThat(Books.kinds(alice.node()).get("import") / 1000).isBetween(HALF_SAT + 490_000, HALF_SAT + 500_000);
    }

    @ParameterizedTest(name = "a later backup is restored too: {0}")
    @ValueSource(booleans = {false, true})
    void aBackupFromBeforeThePeersSplicesFindsTheClose(boolean later) throws IOException {
        Path earlier = folder.resolve("earlier.backup");
        Path latest = folder.resolve("latest.backup");
        assertThat(alice.run("exportchanbackup --all --output_file " + earlier).status()).isZero();
        String point = opened;
        for (String command : List.of("splice in --amt 500000", "splice out --amt 200000")) {
            JsonNode splice = bob.ask(command + " --sat_per_vbyte 2 --json --chan_point " + opened);
            String spent = point;
            Await.until("the splice in the mempool", () -> bitcoind.spenderInMempool(spent).isPresent());
            network.mine(6);
            for (Cli side : List.of(alice, bob)) {
                Await.until("the lock", () -> channel(side).path("channel_point").equals(splice.path("channel_point")));
            }
            point = splice.path("channel_point").asText();
        }
        assertThat(alice.run("exportchanbackup --all --output_file " + latest).status()).isZero();
        Path config = network.configure("again", SETTINGS);
        Files.copy(network.folder("alice").resolve("seed.txt"), network.folder("again").resolve("seed.txt"));
        network.stop(alice.node());
        network.stop(bob.node());

        alice = new Cli(network.start(config));
        assertThat(alice.ask("restorechanbackup --multi_file " + earlier).path("num_restored").asInt()).isOne();
        network.mine(10);
        if (later) {
            assertThat(alice.ask("restorechanbackup --multi_file " + latest).path("num_restored").asInt()).isOne();
        }
        assertThat(alice.ask("pendingchannels").path("waiting_close_channels")).hasSize(1);
        bob = start("bob");
        network.connect(alice.node(), bob.node().nodeId(), bob.node().lightningAddress());
        mineUntil(() -> alice.ask("closedchannels").path("channels").size() == 1);

        JsonNode closed = alice.ask("closedchannels").at("/channels/0");
        assertThat(closed.path("channel_point").asText()).isEqualTo(point);
        assertThat(closed.path("settled_balance").asLong()).isBetween(HALF_SAT - 10_000, HALF_SAT);
        Books.requireBalanced(alice.node());
    }

    private Cli start(String alias) {
        return new Cli(network.start(network.configure(alias, SETTINGS)));
    }

    private void awaitUsable() {
        network.awaitUsable(alice.node(), 1);
        network.awaitUsable(bob.node(), 1);
    }

    private JsonNode splice(String command) {
        return alice.ask(command + " --json --chan_point " + opened);
    }

    private String refusal(String command) {
        Cli.Result result = alice.run(command + " --chan_point " + opened);
        assertThat(result.status()).as("%s", result).isOne();
        return result.err();
    }

    private String awaitRaw(JsonNode splice) {
        String txid = splice.path("txid").asText();
        Await.until("the splice in the mempool", () -> bitcoind.spenderInMempool(opened).equals(Optional.of(txid)));
        return bitcoind.call("getrawtransaction", txid).asText();
    }

    private List<String> leased() {
        return alice.ask("wallet listleases").findValues("outpoint").stream()
                .map(utxo -> utxo.path("txid_str").asText() + ":" + utxo.path("output_index").asInt()).toList();
    }

    private long lockedSat() {
        return alice.ask("walletbalance").path("locked_balance").asLong();
    }

    private static JsonNode channel(Cli side) {
        return side.ask("listchannels").at("/channels/0");
    }

    private void payBothWays() {
        alice.ask("payinvoice " + bob.invoice("--amt 30000"));
        bob.ask("payinvoice " + alice.invoice("--amt 30000"));
        Await.until("rest", () -> Balances.of(alice.node()).atRest() && Balances.of(bob.node()).atRest());
    }

    private void mineUntil(BooleanSupplier done) {
        for (int block = 0; !Await.holds("the close", Duration.ofMillis(300), done); block++) {
            assertThat(block).isLessThan(MAX_BLOCKS);
            network.mine(1);
        }
    }
}
