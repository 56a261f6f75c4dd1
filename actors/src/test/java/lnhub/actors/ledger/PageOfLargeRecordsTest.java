package lnhub.actors.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.PayingHtlc;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.payment.Attempt;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.payment.PaymentFailure;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.RouteHop;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Ledger;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Payers and payees say how large a record is. Fewer are made here than a slice has: those would fill the heap. */
@Tag("proof")
@Timeout(120)
class PageOfLargeRecordsTest {
    /** What a page may have, and one record more. */
    private static final long MOST_BYTES = (4 << 20) + 400_000;
    private static final int MPP_TIMEOUT = 23;

    private final KryoCodec codec = new KryoCodec(NodeRegistry.create());
    @TempDir
    private Path folder;
    private HikariDataSource database;
    private NodeLedger ledger;

    @BeforeEach
    void start() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        ledger = NodeLedger.of(database, codec, ForkJoinPool.commonPool(), Clock.systemUTC(),
                hash -> CompletableFuture.completedStage(new InvoiceAnswer.Unknown()));
    }

    @AfterEach
    void stop() {
        database.close();
    }

    @Test
    void aPageOfInvoicesIsBoundedWhateverTheirPayerHasPutIn() {
        assertLatestPageIsBounded(ledger.invoiced(), 80, PageOfLargeRecordsTest::paidInCrumbs);
    }

    @Test
    void aPageOfPaymentsIsBoundedHoweverOftenTheirPayeeHasGivenThemBack() {
        assertLatestPageIsBounded(ledger.paid(), 30, PageOfLargeRecordsTest::givenBack);
    }

    private <T> void assertLatestPageIsBounded(LedgerList<T> list, int count, IntFunction<T> view) {
        for (int n = 1; n <= count; n++) {
            list.put(view.apply(n)).toCompletableFuture().join();
        }
        Ledger.Query latest =
                new Ledger.Query(Set.of(Ledger.State.SUCCEEDED, Ledger.State.FAILED), 0, true, 0, Ledger.NEVER, 500);

        List<LedgerList.Listed<T>> page = list.page(latest, OptionalLong.empty()).toCompletableFuture().join();

        assertThat(page.getLast().number()).isEqualTo(count);
        assertThat(page.stream().mapToLong(each -> codec.encode(each.view()).length).sum()).isLessThan(MOST_BYTES);
    }

    private static Bytes32 hash(int n) {
        return Hashes.sha256(TestStates.bytes32(n).toArray());
    }

    /** The records of a part take 1,050 bytes of its onion, which leaves room for three hops before the hub. */
    private static InvoiceView paidInCrumbs(int n) {
        Map<Long, Bytes> records = LongStream.range(0, 150).boxed()
                .collect(Collectors.toMap(i -> HopPayload.Final.FIRST_CUSTOM + i, i -> Bytes.wrap(new byte[1])));
        List<PayingHtlc> parts = LongStream.range(0, 100).mapToObj(id ->
                new PayingHtlc(id, 10, Optional.empty(), InvoiceStatus.SETTLED, Optional.of(1L), records)).toList();
        StoredInvoice invoice = new StoredInvoice(hash(n), Optional.of(TestStates.bytes32(n)), TestStates.bytes32(n),
                OptionalLong.of(1_000), 1, 3_600, 18, "lnbcrt", "");
        return new InvoiceView(invoice, 2, InvoiceStatus.SETTLED, 1_000, Optional.of(1L), parts);
    }

    /** Hints make the route long, and mpp_timeout has it tried again. */
    private static PaymentView givenBack(int n) {
        List<RouteHop> hops = Collections.nCopies(20, new RouteHop(TestStates.PEER, TestStates.id(1), 1_000, 600));
        List<Attempt> attempts = LongStream.rangeClosed(1, 300).mapToObj(number ->
                new Attempt(new AttemptStarted(number, TestStates.ref(1), hops, TestStates.bytes32(3), 1),
                        Optional.of(new AttemptFailed(number, hops.size(), MPP_TIMEOUT, 2)))).toList();
        PaymentOrder order = new PaymentOrder(TestStates.bytes32(n), hash(n), TestStates.PEER, 1_000, 18,
                Optional.empty(), Optional.empty(), List.of(), Optional.empty(),
                new PaymentOrder.Limits(10, 100, 60_000, List.of()));
        return new PaymentView(602, order, n, PaymentStatus.FAILED, Optional.empty(),
                Optional.of(PaymentFailure.NO_ROUTE), attempts);
    }
}
