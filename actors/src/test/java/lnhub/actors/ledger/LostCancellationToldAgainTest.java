package lnhub.actors.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two parts were held. A standby lacks their cancellation, whose row is still tried; then they are settled. */
@Timeout(120)
class LostCancellationToldAgainTest {
    private static final long AMOUNT = 100_000;
    private static final StoredInvoice INVOICE = new StoredInvoice(TestStates.bytes32(1), Optional.empty(),
            TestStates.bytes32(2), OptionalLong.of(AMOUNT), 0, 3_600, 18, "", "");
    private static final InvoiceView LOST = new InvoiceView(INVOICE, 4, InvoiceStatus.CANCELED, 0, Optional.empty());
    private static final InvoiceView PAID = new InvoiceView(INVOICE, 3, InvoiceStatus.SETTLED, AMOUNT, Optional.of(1L));

    private final Queue<Runnable> behindOthers = new ArrayDeque<>();
    @TempDir
    private Path folder;
    private HikariDataSource database;
    private LedgerList<InvoiceView> list;

    @BeforeEach
    void start() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        list = NodeLedger.of(database, new KryoCodec(NodeRegistry.create()), behindOthers::add, Clock.systemUTC(),
                hash -> new CompletableFuture<>()).invoiced();
    }

    @AfterEach
    void stop() {
        database.close();
    }

    /** The list and the news each try again by themselves. */
    @Test
    void doesNotReplaceThePaymentThatHasWaitedWithIt() {
        list.put(LOST);
        done(list.put(PAID));
        done(list.find(LOST));

        assertThat(done(list.find(PAID)).view().status()).isEqualTo(InvoiceStatus.SETTLED);
    }

    @Test
    void norOneThatStillWaits() {
        list.put(LOST);
        list.put(PAID);
        done(list.put(LOST));

        assertThat(done(list.succeeded(0, 10))).extracting(each -> each.view().status())
                .containsExactly(InvoiceStatus.SETTLED);
    }

    @Test
    void norOneThatWasWrittenFirst() {
        done(list.put(PAID));
        done(list.put(LOST));

        assertThat(done(list.find(PAID)).view().status()).isEqualTo(InvoiceStatus.SETTLED);
    }

    private <T> T done(CompletionStage<T> asked) {
        while (!behindOthers.isEmpty()) {
            behindOthers.remove().run();
        }
        return asked.toCompletableFuture().join();
    }
}
