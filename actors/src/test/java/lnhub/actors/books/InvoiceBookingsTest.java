package lnhub.actors.books;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.Questions;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.ledger.NodeInvoices;
import lnhub.actors.ledger.NodeLedger;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.payment.Fixtures;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.BookEntries;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.books.Entry;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Receipt;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The books have the HTLCs of an invoice that were collected, and its settle_index comes with the last. */
@Tag("ci")
class InvoiceBookingsTest {

    private static final long PART_MSAT = 50_000;

    private final Fixtures.Channels channels = new Fixtures.Channels();
    private final KryoCodec codec = new KryoCodec(NodeRegistry.create());
    private Invoices invoices;

    @ParameterizedTest
    @CsvSource({"true, SETTLED, 1, 100000", "false, CANCELED, 0, 50000"})
    void eachPartIsBookedWhenItIsCollected(boolean second, InvoiceStatus end, long settleIndex, long msat,
            @TempDir Path folder) throws Exception {
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 4)) {
            Schema.migrate(database);
            ActorTestKit kit = ActorTestKit.create(TestClusters.ofOne(JournalConfig.h2(folder)));
            try {
                Clock clock = Clock.systemUTC();
                NodeLedger ledger = NodeLedger.of(database, codec, Runnable::run, clock, hash -> invoices.expire(hash));
                PaymentBookings bookings = new PaymentBookings(database, codec);
                invoices = Invoices.start(kit.system(), Fixtures.issuer(), channels, clock,
                        new PartlyCollectedInvoices(ledger.invoiced(), bookings, new Questions(Runnable::run)),
                        _ -> { }, () -> true);
                StoredInvoice invoice = payInTwoParts();

                resolve(invoice, 0, true);
                assertThat(bookedMsat(database, bookings)).isEqualTo(PART_MSAT);
                assertThat(ledger.lastSettleIndex().toCompletableFuture().get()).isZero();

                resolve(invoice, 1, second);
                ListedInvoice shown = new NodeInvoices(invoices, ledger.invoiced(), clock, () -> Fixtures.HEIGHT)
                        .lookup(invoice.paymentHash()).toCompletableFuture().get();
                assertThat(shown).extracting(each -> each.view().status(), ListedInvoice::settled,
                        each -> each.view().paidMsat()).containsExactly(end, settleIndex, msat);
                assertThat(bookedMsat(database, bookings)).isEqualTo(msat);
            } finally {
                kit.shutdownTestKit();
            }
        }
    }

    private StoredInvoice payInTwoParts() throws Exception {
        StoredInvoice invoice = ((InvoiceAnswer.Found) invoices.add(Fixtures.wanted(2 * PART_MSAT, Fixtures.bytes(5)))
                .toCompletableFuture().get()).view().invoice();
        long expiry = Fixtures.HEIGHT + 80;
        for (int id = 0; id < 2; id++) {
            invoices.receive(Fixtures.channel(1), new Effect.Deliver(id, invoice.paymentHash(), PART_MSAT, expiry,
                    new HopPayload.Final(PART_MSAT, expiry, Optional.of(invoice.paymentSecret()), 2 * PART_MSAT,
                            Optional.empty(), Map.of())), Fixtures.HEIGHT, Fixtures.HEIGHT, new ShortChannelId(1));
        }
        channels.next();
        channels.next();
        return invoice;
    }

    private void resolve(StoredInvoice invoice, long htlcId, boolean collected) {
        invoices.resolve(Fixtures.channel(1), new Receipt(htlcId, invoice.paymentHash(), collected));
        channels.next();
    }

    private static long bookedMsat(HikariDataSource database, PaymentBookings bookings) throws Exception {
        bookings.catchUp(() -> true);
        return new BookEntries(database).between(0, Long.MAX_VALUE).stream().mapToLong(Entry::msat).sum();
    }
}
