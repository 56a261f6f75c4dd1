package lnhub.node.lnd.records;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.node.lnd.store.MemoryBucket;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is to become of the HTLCs, closes and invoices of an lnd that was stopped while it was busy. */
class HtlcsInFlightTest {
    private static final LndFixture FIXTURE = LndFixture.BUSY;

    @TempDir
    private Path folder;

    private LndNode read() throws IOException {
        try (LndDatabase database = FIXTURE.read(folder)) {
            return LndNode.read(database, "regtest");
        }
    }

    @ParameterizedTest
    @CsvSource({"alice, Forwarded, 9", "alice, Paid, 1", "alice, Failed, 1", "bob, Forwarded, 5", "carol, Forwarded, 2",
        "dave, Forwarded, 3", "erin, Forwarded, 1"})
    void eachHtlcHasItsFate(String name, String fate, int count) throws IOException {
        LndNode node = read();
        LndChannel channel = FIXTURE.channel(node, name);

        assertThat(channel.htlcs()).map(htlc -> node.htlcs().fate(channel, htlc).getClass().getSimpleName())
                .filteredOn(fate::equals).hasSize(count);
        assertThat(node.canMove()).isTrue();
    }

    @Test
    void anOutgoingHtlcOfLndsOwnPaymentIsAnObstacle() throws IOException {
        EditedLnd lnd = new EditedLnd(FIXTURE, folder, "carol");
        MemoryBucket keystones = lnd.root.child("circuit-keystones");
        keystones.put(Bytes.fromHex(Fields.key(lnd.original.baseId()).toHex() + "00".repeat(8)),
                Bytes.wrap(new byte[16]));

        assertThat(lnd.node().obstacles()).singleElement().satisfies(obstacle -> {
            assertThat(obstacle.cause()).contains("a payment of lnd's own", lnd.original.channelPoint());
            assertThat(obstacle.amountSat()).isEqualTo(120_000);
            assertThat(obstacle.takes()).contains("block " + lnd.original.htlcs().getFirst().cltvExpiry());
        });
    }

    @Test
    void theHubMustRunWhenTheFirstOutgoingHtlcExpires() throws IOException {
        LndNode node = read();

        assertThat(node.dueHeight()).hasValue((int) FIXTURE.channel(node, "bob").htlcs().getFirst().cltvExpiry());
    }

    @ParameterizedTest
    @CsvSource({"4, false", "5, true"})
    void aCloseMovesOnceItIsSixBlocksDeep(int blocksSince, boolean movable) throws IOException {
        EditedLnd lnd = new EditedLnd(FIXTURE, folder, "carol");
        int closedAt = FIXTURE.channel(lnd.node(), "dave").close().orElseThrow().height();
        LndWallet wallet = new LndWallet(Optional.of(new LndWallet.LastBlock(closedAt + blocksSince, Instant.EPOCH)), 0,
                Map.of(), OptionalLong.empty());

        assertThat(LndNode.read(lnd.root, wallet, Optional.empty(), "regtest").closing()).hasSize(2)
                .allMatch(channel -> channel.movable() == movable);
    }

    @Test
    void anInvoiceMovesUntilItExpires() throws IOException {
        JsonNode listed = FIXTURE.json("listinvoices").at("/invoices/0");
        Instant made = Instant.ofEpochSecond(listed.path("creation_date").asLong());
        LndInvoices invoices = new LndInvoices(new EditedLnd(FIXTURE, folder, "carol").root, Optional.empty());

        assertThat(invoices.open(made).invoices()).extracting(StoredInvoice::paymentRequest)
                .containsExactly(listed.path("payment_request").asText());
        assertThat(invoices.open(made.plusSeconds(listed.path("expiry").asLong())).invoices()).isEmpty();
    }

    @Test
    void theWalletHasTheBalanceThatLndShowed() throws IOException {
        assertThat(read().wallet().confirmedSat())
                .hasValue(FIXTURE.json("walletbalance").path("confirmed_balance").asLong());
    }
}
