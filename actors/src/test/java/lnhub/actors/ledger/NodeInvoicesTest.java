package lnhub.actors.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.invoice.InvoiceIssuer;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Invoices with a random preimage, which are stored without an entity. */
@Tag("ci")
@Timeout(300)
class NodeInvoicesTest {
    private static final int HEIGHT = 800_000;
    private static final long AMOUNT_MSAT = 100_000;

    private final CompletableFuture<Command> settled = new CompletableFuture<>();
    private final Queue<InvoiceView> news = new ConcurrentLinkedQueue<>();
    @TempDir
    private Path folder;
    private HikariDataSource database;
    private ActorTestKit kit;
    private Invoices invoices;
    private NodeInvoices api;

    @BeforeEach
    void start() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        LedgerList<InvoiceView> list = NodeLedger.of(database, new KryoCodec(NodeRegistry.create()),
                ForkJoinPool.commonPool(), Clock.systemUTC(), hash -> invoices.expire(hash)).invoiced();
        kit = ActorTestKit.create(TestClusters.ofOne(JournalConfig.h2(folder)));
        invoices = Invoices.start(kit.system(), new InvoiceIssuer(InvoiceNetwork.REGTEST, TestStates.NODE_SIGNER,
                SecretSource.of(new SecureRandom())), (_, answer) -> settled.complete(answer), Clock.systemUTC(), list,
                news::add, () -> false);
        api = new NodeInvoices(invoices, list, Clock.systemUTC(), () -> HEIGHT);
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
        database.close();
    }

    private CompletableFuture<ListedInvoice> add(Optional<Bytes32> preimage) {
        return api.add(new NewInvoice(OptionalLong.of(AMOUNT_MSAT), "a test", Optional.empty(), preimage, 3_600, 80,
                List.of(), List.of()), Optional.empty()).toCompletableFuture();
    }

    @Test
    void itsEntityReadsItAndTakesItsPayment() throws Exception {
        ListedInvoice added = add(Optional.empty()).get();
        StoredInvoice invoice = added.view().invoice();
        assertThat(news).containsExactly(added.view());
        assertThat(api.lookup(invoice.paymentHash()).toCompletableFuture().get()).isEqualTo(added);
        assertThatThrownBy(add(invoice.preimage())::join).hasMessageContaining("already exists");

        invoices.receive(TestStates.ref(1), new Effect.Deliver(7, invoice.paymentHash(), AMOUNT_MSAT, HEIGHT + 80,
                new HopPayload.Final(AMOUNT_MSAT, HEIGHT + 80, Optional.of(invoice.paymentSecret()), AMOUNT_MSAT,
                        Optional.empty(), Optional.empty())), HEIGHT, HEIGHT, TestStates.id(1));
        assertThat(((Command.Settle) settled.get()).settlement().isFulfilled()).isTrue();
        ListedInvoice paid = api.lookup(invoice.paymentHash()).toCompletableFuture().get();
        assertThat(List.of(paid.number(), paid.settled(), paid.view().paidMsat())).containsExactly(1L, 1L, AMOUNT_MSAT);
    }

    @Test
    void manyAtOnceGetANumberEach() {
        List<CompletableFuture<ListedInvoice>> added = Stream.generate(() -> add(Optional.empty())).limit(300).toList();
        assertThat(added.stream().map(each -> each.join().number()))
                .containsExactlyElementsOf(LongStream.rangeClosed(1, 300).boxed().toList());
    }

    @Test
    void oneThatCannotBeListedIsNotInTheJournalEither() throws Exception {
        try (Connection connection = database.getConnection(); Statement sql = connection.createStatement()) {
            sql.execute("ALTER TABLE ledger ADD CHECK (number < 0)");
            assertThatThrownBy(add(Optional.empty())::join).hasCauseInstanceOf(SQLException.class);
            assertThat(sql.executeQuery("SELECT 1 FROM \"event_journal\" WHERE \"persistence_id\" LIKE 'invoice%'")
                    .next()).isFalse();
        }
        assertThat(news).isEmpty();
    }
}
