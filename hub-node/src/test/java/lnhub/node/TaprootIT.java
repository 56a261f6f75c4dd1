package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.node.sandbox.processes.BitcoindBinary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each way to spend, of a wallet with only taproot UTXOs. A real bitcoind judges the signatures. */
@Tag("ci")
@Timeout(600)
class TaprootIT {
    private static final String FOREIGN_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final long COIN_SAT = 5_000_000;

    @TempDir
    private Path folder;
    private TestNetwork network;
    private LiveChain bitcoind;
    private Cli hub;

    @BeforeEach
    void start() throws IOException {
        Optional<Path> binary = BitcoindBinary.find();
        assumeTrue(binary.isPresent(), BitcoindBinary.HOW_TO_GET_ONE);
        network = TestNetwork.onBitcoind(folder, binary.get());
        bitcoind = network.bitcoind();
        hub = new Cli(network.start("hub"));
    }

    @AfterEach
    void stop() {
        if (network != null) {
            bitcoind.close();
            network.close();
        }
    }

    @Test
    void theyPayAFundingASpliceAndTheCpfpOfACommitment() {
        Cli peer = new Cli(network.start("peer"));
        network.fund(peer.node(), 1);
        deposit(2);
        network.connect(hub.node(), peer.node().nodeId(), peer.node().lightningAddress());
        String funding = Balances.name(network.open(hub.node(), peer.node().nodeId(), COIN_SAT / 2, 0));
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub.node(), 1);

        // More than the funding's change, so it needs the other taproot UTXO.
        String spliced = hub.ask("splice in --json --amt 4000000 --sat_per_vbyte 2 --chan_point " + funding)
                .path("channel_point").asText();
        awaitSpent(funding);
        network.mine(6);
        Await.until("the lock", () -> hub.ask("listchannels").at("/channels/0/channel_point").asText().equals(spliced));

        deposit(1);
        for (JsonNode utxo : hub.ask("listunspent").path("utxos")) {
            if (!utxo.path("address").asText().startsWith("bcrt1p")) {
                hub.ask("wallet leaseoutput --lockid " + "11".repeat(32) + " --expiry 600 --outpoint "
                        + outPoint(utxo));
            }
        }
        String taproot = taprootUtxos().getFirst();
        hub.ask("closechannel --force --chan_point " + spliced);
        awaitSpent(spliced);
        hub.ask("wallet bumpforceclosefee --sat_per_vbyte 50 --budget 50000 " + spliced);
        awaitSpent(taproot);
        network.mine(1);
        Books.requireBalanced(hub.node());
        assertThat(Books.kinds(hub.node())).containsKey("anchor");
    }

    @Test
    void theyAreFoundFromTheSeedAndSpent() throws IOException {
        String address = deposit(3);
        assertThat(hub.ask("wallet addresses list").findParents("address")).singleElement()
                .matches(each -> each.path("address").asText().equals(address))
                .matches(each -> each.path("balance").asLong() == 3 * COIN_SAT);
        network.stop(hub.node());
        Path config = network.configure("again", "");
        Files.createDirectories(network.folder("again"));
        Files.copy(network.folder("hub").resolve("seed.txt"), network.folder("again").resolve("seed.txt"));
        hub = new Cli(network.start(config));
        Await.until("the rescan", () -> taprootUtxos().size() == 3);
        assertThat(hub.ask("newaddress p2tr").path("address").asText()).isNotEqualTo(address);

        String psbt = hub.ask("wallet psbt fund --sat_per_vbyte 2 --outputs {\"" + FOREIGN_ADDRESS + "\":500000}")
                .path("psbt").asText();
        String raw = hub.ask("wallet psbt finalize " + psbt).path("final_tx").asText();
        assertThat(bitcoind.call("testmempoolaccept", List.of(raw)).at("/0/allowed").asBoolean()).isTrue();

        String txid = hub.ask("sendcoins " + FOREIGN_ADDRESS + " 7000000").path("txid").asText();
        assertThat(bitcoind.call("getrawtransaction", txid, 1).path("vin")).hasSize(2);
        Await.until("its row", () -> hub.run("wallet gettx " + txid).out().contains(FOREIGN_ADDRESS));
        assertThat(hub.run("wallet gettx " + "00".repeat(32)).err()).contains("has no transaction");
    }

    /** @return the one address that has them */
    private String deposit(int coins) {
        String address = hub.ask("newaddress p2tr").path("address").asText();
        bitcoind.pay(address, coins, COIN_SAT);
        network.mine(1);
        Await.until("the deposit", () -> taprootUtxos().size() == coins);
        return address;
    }

    private List<String> taprootUtxos() {
        return hub.ask("listunspent").path("utxos").valueStream()
                .filter(utxo -> utxo.path("address").asText().startsWith("bcrt1p"))
                .map(TaprootIT::outPoint).toList();
    }

    private static String outPoint(JsonNode utxo) {
        return utxo.at("/outpoint/txid_str").asText() + ":" + utxo.at("/outpoint/output_index").asInt();
    }

    private void awaitSpent(String outPoint) {
        Await.until("a spend of " + outPoint, () -> bitcoind.spenderInMempool(outPoint).isPresent());
    }
}
