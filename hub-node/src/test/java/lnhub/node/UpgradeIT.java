package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Clock;
import java.util.Iterator;
import java.util.List;
import lnhub.actors.forward.NodeChannel;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.LocalPostgres;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.persistence.tables.RevokedHtlcs;
import lnhub.protocol.transactions.Interpreter;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each release stored opens whole: see {@link ReleaseStore} for what is in the stores. */
@Tag("ci")
@Timeout(600)
class UpgradeIT {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"2289e63", "88f44a83", "4c82e699", "0c7e4c73"})
    void onH2(String release) throws Exception {
        ReleaseStore.unzip(release + "-h2.zip", folder);
        openListAndPay("");
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(strings = {"2289e63", "88f44a83", "4c82e699", "0c7e4c73"})
    void onPostgres(String release) throws Exception {
        ReleaseStore.unzip(release + "-postgres.zip", folder);
        try (LocalPostgres postgres = new LocalPostgres(folder)) {
            LocalCluster.Database database = postgres.database();
            try (Connection connection = DriverManager.getConnection(database.url(), database.user(),
                    database.password()); Statement restore = connection.createStatement()) {
                restore.execute(Files.readString(folder.resolve(ReleaseStore.DUMP)));
            }
            openListAndPay(ReleaseStore.journal(database));
        }
    }

    /** As if 88f44a83 had been run on a store of 2289e63: it has listed later invoices, but not the first. */
    @Test
    void whatAReleaseLeftUnlistedIsAppendedAndNoNews() throws Exception {
        ReleaseStore.unzip("88f44a83-h2.zip", folder);
        try (Connection connection = DriverManager.getConnection("jdbc:h2:" + folder.resolve("hub/hub"), "sa", "");
                Statement forget = connection.createStatement()) {
            assertThat(forget.executeUpdate("DELETE FROM ledger WHERE kind = 2 AND number = 1")).isEqualTo(1);
        }
        try (TestNetwork network = new TestNetwork(folder,
                RegtestChain.open(folder.resolve(ReleaseStore.CHAIN), Clock.systemUTC()))) {
            Cli hub = new Cli(network.start("hub"));
            assertThat(hub.ask("listinvoices").path("invoices"))
                    .map(each -> each.path("value").asText() + " " + each.path("settle_index").asText())
                    .containsExactly("1000 0", "2000 2", "3000 0");
            try (NodeClient client = hub.node().client()) {
                Iterator<Invoice> news = client.lightning().subscribeInvoices(
                        InvoiceSubscription.newBuilder().setAddIndex(3).setSettleIndex(2).build());
                hub.invoice("900");
                assertThat(news.next().getValue()).isEqualTo(900);
            }
        }
    }

    @Test
    void whatAReleaseHasNoRecordOfIsOneOpeningEntry() throws Exception {
        ReleaseStore.unzip("4c82e699-h2.zip", folder);
        try (Connection connection = DriverManager.getConnection("jdbc:h2:" + folder.resolve("hub/hub"), "sa", "");
                Statement forget = connection.createStatement()) {
            assertThat(forget.executeUpdate("DELETE FROM forwarding")).isPositive();
        }
        try (TestNetwork network = new TestNetwork(folder,
                RegtestChain.open(folder.resolve(ReleaseStore.CHAIN), Clock.systemUTC()));
                NodeClient hub = network.start("hub").client()) {
            Books.requireBalanced(hub);
            Books.requireBalanced(hub);
            assertThat(Books.entries(hub)).filteredOn(entry -> entry.getKind().equals("opening_balance"))
                    .map(entry -> entry.getAccount().getName()).hasSize(2).doesNotHaveDuplicates();
        }
    }

    /** 88f44a83 stored its forward without the upstream expiry, and its wallet with a UTXO reserved for the claim. */
    @Tag("proof")
    @ParameterizedTest
    @ValueSource(strings = {"88f44a83", "4c82e699"})
    void aChannelThatAnOlderReleaseLeftClosingByForceIsSwept(String release) throws Exception {
        aChannelThatAReleaseLeftClosingByForceIsSwept(release);
    }

    @ParameterizedTest
    @ValueSource(strings = "0c7e4c73")
    void aChannelThatAReleaseLeftClosingByForceIsSwept(String release) throws Exception {
        ReleaseStore.unzip(release + "-closing.zip", folder);
        try (TestNetwork network = new TestNetwork(folder,
                RegtestChain.open(folder.resolve(ReleaseStore.CHAIN), Clock.systemUTC()))) {
            Cli hub = new Cli(network.start("hub"));
            Cli alice = new Cli(network.start("alice"));
            alice.ask("connect " + hub.uri());
            network.awaitUsable(hub.node(), 1);

            long beforeSat = walletSat(hub);
            // The wallet answers between blocks, so no fixed number of them ends the channel.
            for (int mined = 0; mined < 1_000 && hub.ask("closedchannels").path("channels").isEmpty(); mined += 2) {
                network.mine(2);
            }

            assertThat(hub.ask("closedchannels").at("/channels/0/close_type").asText()).isEqualTo("LOCAL_FORCE_CLOSE");
            assertThat(hub.ask("closedchannels").at("/channels/0/resolutions"))
                    .map(each -> each.path("resolution_type").asText() + " " + each.path("outcome").asText())
                    .containsExactlyInAnyOrder("ANCHOR CLAIMED", "COMMIT CLAIMED", "OUTGOING_HTLC FIRST_STAGE",
                            "OUTGOING_HTLC TIMEOUT");
            Await.until("its half of the channel, with the HTLC", () -> walletSat(hub) - beforeSat > 400_000);
            assertThat(hub.ask("walletbalance").path("locked_balance").asLong()).isZero();
            assertThat(alice.ask("listpayments --include_incomplete").path("payments"))
                    .filteredOn(each -> each.path("value_sat").asLong() == ReleaseStore.HELD_SAT)
                    .map(each -> each.path("status").asText()).containsExactly("FAILED");
            assertThat(hub.ask("listchannels --active_only").path("channels")).hasSize(1);
            Books.requireBalanced(hub.node(), alice.node());
            assertThat(Books.kinds(hub.node())).containsKeys("closing_fee", "anchor", "sweep");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = "0c7e4c73")
    void aSpliceThatAReleaseLeftPendingLocks(String release) throws Exception {
        ReleaseStore.unzip(release + "-splicing.zip", folder);
        try (TestNetwork network = new TestNetwork(folder,
                RegtestChain.open(folder.resolve(ReleaseStore.CHAIN), Clock.systemUTC()))) {
            Cli hub = new Cli(network.start("hub"));
            Cli bob = new Cli(network.start("bob"));
            bob.ask("connect " + hub.uri());
            List.of(hub, bob).forEach(side -> network.awaitUsable(side.node(), 1));
            JsonNode pending = activeChannel(hub);
            assertThat(pending.path("pending_splices")).hasSize(2);
            String latest = pending.at("/pending_splices/1/new_channel_point").asText();
            assertThat(Await.get(hub.node().assembly().wallet().leases())).hasSize(1);
            hub.ask("payinvoice " + bob.invoice("800"));

            // Each block has the latest candidate published again.
            network.mine(1);
            String[] point = latest.split(":");
            Await.until("the splice", () -> network.isUnspent(
                    new OutPoint(Bytes32.fromHex(point[0]).reversed(), Integer.parseInt(point[1]))));
            network.mine(TestNetwork.DEPTH);

            for (Cli side : List.of(hub, bob)) {
                Await.until("the lock", () -> activeChannel(side).path("channel_point").asText().equals(latest));
                assertThat(activeChannel(side).path("capacity").asLong())
                        .isEqualTo(pending.path("capacity").asLong() + ReleaseStore.SPLICED_SAT);
            }
            assertThat(activeChannel(hub).path("local_balance").asLong())
                    .isEqualTo(pending.path("local_balance").asLong() + ReleaseStore.SPLICED_SAT - 800);
            bob.ask("payinvoice " + hub.invoice("900"));
            Books.requireBalanced(hub.node(), bob.node());
        }
    }

    /** Its peers and its chain are gone, so the proof of its keys and state is a valid commitment. */
    @ParameterizedTest
    @ValueSource(strings = "0c7e4c73")
    void aChannelThatAReleaseImportedFromLndCanBeEnforced(String release) throws Exception {
        ReleaseStore.unzip(release + "-imported.zip", folder);
        try (TestNetwork network = new TestNetwork(folder,
                RegtestChain.open(folder.resolve(ReleaseStore.CHAIN), Clock.systemUTC()))) {
            Cli hub = new Cli(network.start("hub"));
            ImportLndIT.assertListedAsByLnd(hub);
            Books.requireBalanced(hub.node());

            JsonNode revoked = ReleaseStore.LND.json("revoked");
            String point = revoked.path("channel_point").asText();
            NodeChannel channel = hub.node().assembly().actors().directory().all().stream()
                    .filter(each -> Balances.name(each.funding().outPoint()).equals(point)).findFirst().orElseThrow();
            assertThat(hub.run("closechannel --force --chan_point " + point).err()).contains("has not yet confirmed");
            hub.ask("closechannel --force --trust_import --chan_point " + point);
            Bytes commitment = Bytes.fromHex(hub.ask("pendingchannels --include_raw_tx")
                    .at("/waiting_close_channels/0/closing_tx_hex").asText());
            Interpreter.checkSpends(commitment, channel.funding().outPoint(),
                    new TransactionOutput(channel.funding().capacitySat(), channel.funding().scriptPubkey()));

            network.stop(hub.node());
            try (HikariDataSource tables = new HikariDataSource()) {
                tables.setJdbcUrl("jdbc:h2:" + folder.resolve("hub/hub"));
                tables.setUsername("sa");
                assertThat(new RevokedHtlcs(tables).load(channel.ref().value(),
                        revoked.path("commitment_number").asLong())).hasSameSizeAs(revoked.path("pending_htlcs"));
            }
        }
    }

    private static JsonNode activeChannel(Cli side) {
        return side.ask("listchannels --active_only").at("/channels/0");
    }

    private static long walletSat(Cli hub) {
        JsonNode balance = hub.ask("walletbalance");
        return balance.path("total_balance").asLong() + balance.path("locked_balance").asLong();
    }

    private void openListAndPay(String journal) throws IOException {
        try (TestNetwork network = new TestNetwork(folder,
                RegtestChain.open(folder.resolve(ReleaseStore.CHAIN), Clock.systemUTC()))) {
            Cli hub = new Cli(network.start(network.configure("hub", journal)));
            requireLists(hub);
            Cli alice = new Cli(network.start("alice"));
            Cli bob = new Cli(network.start("bob"));
            for (Cli peer : List.of(alice, bob)) {
                peer.ask("connect " + hub.uri());
                network.awaitUsable(peer.node(), 1);
            }
            network.awaitUsable(hub.node(), 2);
            assertThat(hub.ask("listchannels").path("channels")).hasSize(2);
            assertThat(hub.ask("payinvoice " + bob.invoice("800")).path("payment_index").asLong()).isEqualTo(4);
            requireOnlyNewPaymentsAreNews(hub, alice);
            Books.requireBalanced(hub.node(), alice.node(), bob.node());
            assertThat(Books.kinds(hub.node())).containsKeys("forward", "payment", "invoice")
                    .doesNotContainKey("opening_balance");
        }
    }

    private static void requireLists(Cli hub) {
        JsonNode invoices = hub.ask("listinvoices").path("invoices");
        assertThat(invoices).map(each -> each.path("value").asLong()).isEqualTo(ReleaseStore.INVOICES);
        assertThat(invoices).map(each -> each.path("settle_index").asLong()).containsExactly(1L, 0L, 2L);
        assertThat(invoices).allSatisfy(each ->
                assertThat(each.path("memo").asText()).isEqualTo("for " + each.path("value").asText()));
        assertThat(hub.ask("listpayments").path("payments")).map(each -> each.path("value_sat").asLong())
                .isEqualTo(ReleaseStore.PAYMENTS);
        assertThat(hub.ask("fwdinghistory --start_time 1").path("forwarding_events"))
                .map(each -> each.path("amt_out").asLong()).containsExactly(ReleaseStore.FORWARD_SAT);
    }

    /** The subscriber goes on behind the last paid invoice that it knows. */
    private static void requireOnlyNewPaymentsAreNews(Cli hub, Cli payer) {
        String request = hub.invoice("900");
        try (NodeClient client = hub.node().client()) {
            Iterator<Invoice> news = client.lightning().subscribeInvoices(
                    InvoiceSubscription.newBuilder().setAddIndex(4).setSettleIndex(2).build());
            hub.ask("listinvoices").path("invoices")
                    .forEach(each -> hub.ask("lookupinvoice " + each.path("r_hash").asText()));
            payer.ask("payinvoice " + request);
            Invoice first = news.next();
            assertThat(first.getValue()).isEqualTo(900);
            assertThat(first.getSettleIndex()).isEqualTo(3);
        }
    }
}
