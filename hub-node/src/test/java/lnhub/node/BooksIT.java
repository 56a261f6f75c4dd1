package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.node.sandbox.processes.BitcoindBinary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code hub books} of a hub between alice and bob, who also have a channel with each other. */
@Tag("ci")
@Timeout(600)
class BooksIT {
    private static final String SETTINGS = "channel { to-self-delay = 24, buried-depth = 3 }\n";
    private static final long CAPACITY_SAT = 2_000_000;
    private static final String FOREIGN_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    private Path folder;
    private TestNetwork network;
    private LiveChain bitcoind;
    private Cli alice;
    private Cli hub;
    private Cli bob;
    private String toBob;

    @BeforeEach
    void open() throws IOException {
        Optional<Path> binary = BitcoindBinary.find();
        assumeTrue(binary.isPresent(), BitcoindBinary.HOW_TO_GET_ONE);
        network = TestNetwork.onBitcoind(folder, binary.get());
        bitcoind = network.bitcoind();
        alice = start("alice");
        hub = start("hub");
        bob = start("bob");
        network.fund(List.of(alice.node(), hub.node(), bob.node()), 3);
        open(alice, hub);
        toBob = open(hub, bob);
        open(bob, alice);
        network.mine(6);
        for (Cli node : List.of(alice, hub, bob)) {
            network.awaitUsable(node.node(), 2);
            Await.until("the graph", () -> node.ask("describegraph").findValues("time_lock_delta").size() == 6);
        }
    }

    @AfterEach
    void stop() {
        if (network != null) {
            bitcoind.close();
            network.close();
        }
    }

    @Test
    void everyMovementHasItsKindAndTheAccountsAgree() {
        long forwardFeeMsat = pay(alice, bob.invoice("--amt 100000"), hub, "");
        long paymentFeeMsat = pay(hub, alice.invoice("--amt 20000"), bob, "");
        pay(bob, hub.invoice("--amt 30000 --memo =1+1"), hub, "");
        long rebalancingMsat = pay(hub, hub.invoice("--amt 50000"), alice, "--allow_self_payment ");
        String firstId = channel(hub, bob).path("scid").asText();
        hub.ask("deletepayments --all --include_non_failed");
        hub.ask("splice out --json --amt 40000 --addr " + FOREIGN_ADDRESS + " --chan_point " + toBob);
        hub.ask("sendcoins " + FOREIGN_ADDRESS + " 70000");
        requireBalanced();
        assertThat(Books.kinds(hub.node())).doesNotContainKeys("withdrawal", "splice");

        network.mine(1);
        requireBalanced();
        assertThat(Books.kinds(hub.node())).containsEntry("withdrawal", 70_000_000L)
                .containsEntry("splice", 40_000_000L)
                .containsEntry("opening", CAPACITY_SAT * 1000).containsEntry("push", CAPACITY_SAT * 1000)
                .containsEntry("forward", 100_000_000L).containsEntry("forward_fee", forwardFeeMsat)
                .containsEntry("payment", 20_000_000L).containsEntry("payment_fee", paymentFeeMsat)
                .containsEntry("invoice", 30_000_000L).containsEntry("rebalancing", 2 * 50_000_000L)
                .containsEntry("rebalancing_fee", rebalancingMsat)
                .containsKeys("deposit", "opening_fee", "wallet_fee", "splice_fee");
        assertThat(hub.run("books export --csv --from yesterday").out().lines().filter(line -> line.contains("=1+1")))
                .singleElement().asString().contains(",invoice,outside,").endsWith(",\"'=1+1\"");

        bitcoind.call("invalidateblock", bitcoind.call("getbestblockhash").asText());
        bitcoind.call("generateblock", "raw(6a)", List.of());
        List<String> undone = List.of("withdrawal", "wallet_fee", "splice", "splice_fee");
        Await.holds("the reorganisation", Await.LIMIT,
                () -> Collections.disjoint(Books.kinds(hub.node()).keySet(), undone));
        assertThat(Books.kinds(hub.node()).keySet()).doesNotContainAnyElementsOf(undone);
        requireBalanced();

        network.mine(6);
        Await.until("the lock", () -> hub.ask("pendingchannels").path("pending_splices").isEmpty());
        Await.until("the forward to be listed under the channel's new id", () -> {
            String id = hub.ask("fwdinghistory").at("/forwarding_events/0/chan_id_out").asText();
            return !id.equals(firstId) && id.equals(channel(hub, bob).path("scid").asText());
        });
        // The close loses its last millisatoshi.
        pay(alice, hub.invoice("--amt_msat 1001"), hub, "");
        requireBalanced();
        hub.ask("closechannel --chan_point " + toBob);
        bob.ask("closechannel --chan_point " + channel(bob, alice).path("channel_point").asText());
        alice.ask("closechannel --force --chan_point " + channel(alice, hub).path("channel_point").asText());
        while (hub.ask("closedchannels").path("channels").size() < 2) {
            network.mine(1);
            requireBalanced();
        }
        Map<String, Long> kinds = Books.kinds(hub.node());
        assertThat(kinds).containsKeys("closing", "closing_fee", "sweep", "sweep_fee");
        assertThat(kinds.getOrDefault("lost", 0L)).as("rounding to satoshi").isLessThan(2_000);
        List<Long> closedAtMs = hub.ask("closedchannels").path("channels").valueStream()
                .map(closed -> bitcoind.call("getblockhash", closed.path("close_height").asInt()).asText())
                .map(hash -> 1000 * bitcoind.call("getblockheader", hash).path("time").asLong()).toList();
        assertThat(hub.ask("books export --json").path("entries").valueStream()
                .filter(entry -> entry.path("kind").asText().equals("lost")).map(entry -> entry.path("at_ms").asLong()))
                .isNotEmpty().isSubsetOf(closedAtMs);

        network.mine(80);
        Await.until("the graph to forget bob",
                () -> !hub.ask("describegraph").findValuesAsText("alias").contains("bob"));
        assertThat(hub.ask("fwdinghistory").at("/forwarding_events/0/peer_alias_out").asText()).isEqualTo("bob");
        JsonNode ofBob = hub.ask("books --json").path("lines").valueStream()
                .filter(line -> line.at("/account/peer_alias").asText().equals("bob")).findAny().orElseThrow();
        long chainFeeMsat = kinds.get("opening_fee") + kinds.get("splice_fee") + kinds.get("closing_fee");
        assertThat(ofBob.at("/account/closed").asBoolean()).isTrue();
        assertThat(ofBob.at("/totals/chain_fee_msat").asLong()).isEqualTo(chainFeeMsat);
        assertThat(ofBob.at("/totals/profit_msat").asLong())
                .isEqualTo(forwardFeeMsat - rebalancingMsat - chainFeeMsat - ofBob.at("/totals/lost_msat").asLong());
        assertThat(hub.run("books --by peer").out()).containsPattern("bob .* closed").contains("total");
    }

    @Test
    void aWrongEntryFailsTheCheckAndIsNeverBookedAway() throws SQLException {
        assertThat(hub.run("books check"))
                .isEqualTo(new Cli.Result(0, "all 3 accounts agree to the millisatoshi\n", ""));
        network.stop(hub.node());
        try (Connection database = DriverManager.getConnection("jdbc:h2:" + folder.resolve("hub/hub"), "sa", "");
                Statement plant = database.createStatement()) {
            assertThat(plant.executeUpdate("INSERT INTO book_entry SELECT source_kind, X'01', line, at_ms, kind, "
                    + "from_account, to_account, 1, about, reference, memo, NULL, NULL FROM book_entry "
                    + "WHERE kind = 'OPENING'")).isOne();
        }
        hub = start("hub");
        Await.until("its channels", () -> hub.run("listchannels").status() == 0);

        for (int time = 0; time < 2; time++) {
            Cli.Result check = hub.run("books check");
            assertThat(check.status()).isOne();
            assertThat(check.out()).containsPattern("wallet: the books have .* \\(\\+1\\)\n")
                    .containsPattern("\\d: the books have 1,000,000,001 msat, and it holds 1,000,000,000 \\(-1\\)\n")
                    .endsWith("2 of 3 accounts do not agree\n");
        }
    }

    private Cli start(String alias) {
        return new Cli(network.start(network.configure(alias, SETTINGS)));
    }

    private String open(Cli from, Cli to) {
        network.connect(from.node(), to.node().nodeId(), to.node().lightningAddress());
        return Balances.name(network.open(from.node(), to.node().nodeId(), CAPACITY_SAT, CAPACITY_SAT * 500));
    }

    private static JsonNode channel(Cli of, Cli with) {
        return of.ask("listchannels --peer " + with.node().nodeId()).at("/channels/0");
    }

    /** @return its fee */
    private static long pay(Cli payer, String invoice, Cli firstHop, String options) {
        return payer.ask("payinvoice --fee_limit 100 " + options + "--outgoing_chan_id "
                + channel(payer, firstHop).path("scid").asText() + " " + invoice).path("fee_msat").asLong();
    }

    private void requireBalanced() {
        Books.requireBalanced(hub.node());
    }
}
