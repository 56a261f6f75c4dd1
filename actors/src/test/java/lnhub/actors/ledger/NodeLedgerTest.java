package lnhub.actors.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import lnhub.actors.api.Refused;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.payment.Attempt;
import lnhub.actors.payment.PaymentEvent.AttemptEnd;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentEvent.AttemptStarted;
import lnhub.actors.payment.PaymentEvent.PaymentSucceeded;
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
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceCodec;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payments and invoices as an operator finds them again, from a real table. */
@Tag("ci")
class NodeLedgerTest {
    private static final long NOW = 1_700_000_000;
    private static final PrivateKey KEY = PrivateKey.wrap(TestStates.bytes32(1).toArray());

    @TempDir
    private Path folder;
    private HikariDataSource database;
    private NodeLedger ledger;

    @BeforeEach
    void start() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        ledger = NodeLedger.of(database, new KryoCodec(NodeRegistry.create()), ForkJoinPool.commonPool(),
                Clock.fixed(Instant.ofEpochSecond(NOW), ZoneOffset.UTC),
                hash -> CompletableFuture.completedStage(new InvoiceAnswer.Unknown()));
    }

    @AfterEach
    void stop() {
        database.close();
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static Ledger.Query latest(int limit) {
        return new Ledger.Query(NodeLedger.ANY_STATE, 0, true, 0, Ledger.NEVER, limit);
    }

    private List<ListedInvoice> pending() throws Exception {
        return get(ledger.invoices(new Ledger.Query(Set.of(Ledger.State.OPEN), 0, true, 0, Ledger.NEVER, 9)));
    }

    private static PaymentView payment(int n, long revision, PaymentStatus status) {
        Bytes32 preimage = TestStates.bytes32(n);
        PaymentOrder order = new PaymentOrder(preimage, Hashes.sha256(preimage.toArray()), TestStates.PEER, 1_000 + n,
                18, Optional.empty(), Optional.empty(), List.of(), Optional.empty(),
                new PaymentOrder.Limits(10, 100, 1_000, List.of()));
        return new PaymentView(revision, order, NOW * 1000 + n, status,
                status == PaymentStatus.SUCCEEDED ? Optional.of(preimage) : Optional.empty(),
                status == PaymentStatus.FAILED ? Optional.of(PaymentFailure.NO_ROUTE) : Optional.empty(), List.of());
    }

    @Test
    void paymentsAreListedAsTheyAreNow() throws Exception {
        List<CompletionStage<?>> puts = LongStream.rangeClosed(1, 9).<CompletionStage<?>>mapToObj(n ->
                ledger.paid().put(payment((int) n, 1, PaymentStatus.IN_FLIGHT))).toList();
        for (CompletionStage<?> put : puts) {
            get(put);
        }
        get(ledger.paid().put(payment(3, 4, PaymentStatus.SUCCEEDED)));
        get(ledger.paid().put(payment(3, 1, PaymentStatus.IN_FLIGHT)));
        get(ledger.paid().put(payment(8, 3, PaymentStatus.FAILED)));
        assertThat(get(ledger.payments(new Ledger.Query(Set.of(Ledger.State.SUCCEEDED), 0, true, 0, Ledger.NEVER, 9))))
                .extracting(Listed::number, Listed::view)
                .containsExactly(tuple(3L, payment(3, 4, PaymentStatus.SUCCEEDED)));
        assertThat(get(ledger.paymentCount())).isEqualTo(9);
        assertThat(get(ledger.payments(latest(3)))).extracting(Listed::number, each -> each.view().isOver())
                .containsExactly(tuple(7L, false), tuple(8L, true), tuple(9L, false));
    }

    /** Of two threads the one that reads may be the faster. */
    @Test
    void aPaymentIsListedAsSoonAsAnybodyCanHaveHeardOfIt() throws Exception {
        Deque<Runnable> tasks = new ArrayDeque<>();
        NodeLedger slow = NodeLedger.of(database, new KryoCodec(NodeRegistry.create()), tasks::push, ledger.clock(),
                ledger.expire());
        slow.paid().put(payment(1, 2, PaymentStatus.SUCCEEDED));

        CompletionStage<List<Listed<PaymentView>>> page = slow.payments(latest(9));
        CompletionStage<Long> total = slow.paymentCount();
        while (!tasks.isEmpty()) {
            tasks.pop().run();
        }

        assertThat(get(page)).hasSize(1);
        assertThat(get(total)).isOne();
    }

    private static Bytes32 hash(int n) {
        return Hashes.sha256(TestStates.bytes32(n).toArray());
    }

    private List<Long> listed() throws Exception {
        return get(ledger.payments(latest(9))).stream().map(Listed::number).toList();
    }

    /** An entity that wakes up tells again what it knows. */
    @Test
    void aPaymentThatWasDeletedStaysAway() throws Exception {
        get(ledger.paid().put(payment(1, 1, PaymentStatus.IN_FLIGHT)));
        get(ledger.paid().put(payment(2, 1, PaymentStatus.SUCCEEDED)));
        get(ledger.paid().put(payment(3, 1, PaymentStatus.FAILED)));
        get(ledger.paid().put(payment(4, 1, PaymentStatus.SUCCEEDED)));
        assertThatThrownBy(() -> get(ledger.deletePayment(hash(1), false))).hasMessageContaining("in-flight HTLCs");
        assertThatThrownBy(() -> get(ledger.deletePayment(hash(9), false))).hasMessageContaining("there is no payment");
        get(ledger.deletePayment(hash(2), false));
        get(ledger.paid().put(payment(2, 1, PaymentStatus.SUCCEEDED)));
        assertThat(listed()).containsExactly(1L, 3L, 4L);
        assertThatThrownBy(() -> get(ledger.deletePayment(hash(2), false))).hasMessageContaining("there is no payment");
        assertThat(get(ledger.deletePayments(true, false))).isEqualTo(1);
        assertThat(listed()).containsExactly(1L, 4L);
        assertThat(get(ledger.deletePayments(false, false))).isEqualTo(1);
        assertThat(listed()).containsExactly(1L);
    }

    /** The others are tracked through their entities. */
    @ParameterizedTest
    @CsvSource({"SUCCEEDED, false, true", "SUCCEEDED, true, false", "FAILED, false, false", "IN_FLIGHT, false, false"})
    void onlyAListedSuccessIsFinal(PaymentStatus status, boolean deleted, boolean found) throws Exception {
        get(ledger.paid().put(payment(1, 1, status)));
        if (deleted) {
            get(ledger.deletePayment(hash(1), false));
        }
        assertThat(get(ledger.paid().findSucceeded(hash(1))).isPresent()).isEqualTo(found);
    }

    private static Attempt attempt(long number, AttemptEnd end) {
        return new Attempt(new AttemptStarted(number, TestStates.ref(1), List.of(new RouteHop(TestStates.PEER,
                TestStates.id(1), 1_000, 600)), TestStates.bytes32(3), 1), Optional.of(end));
    }

    @Test
    void onlyTheAttemptsThatFailedMayGo() throws Exception {
        PaymentView paid = payment(1, 1, PaymentStatus.SUCCEEDED);
        get(ledger.paid().put(new PaymentView(1, paid.order(), paid.startedAtMs(), paid.status(), paid.preimage(),
                paid.failure(), List.of(attempt(1, new AttemptFailed(1, 1, 2, 5)),
                        attempt(2, new PaymentSucceeded(2, TestStates.bytes32(1), 6))))));
        assertThat(get(ledger.deletePayments(false, true))).isZero();
        assertThat(get(ledger.payments(latest(9)))).singleElement().satisfies(left ->
                assertThat(left.view().attempts()).extracting(each -> each.start().number()).containsExactly(2L));
    }

    @Test
    void aLargePageIsReadInSlices() throws Exception {
        List<CompletionStage<?>> puts = LongStream.rangeClosed(1, 1_200).<CompletionStage<?>>mapToObj(n -> {
            PaymentView one = payment(1, 1, PaymentStatus.SUCCEEDED);
            PaymentOrder order = new PaymentOrder(TestStates.bytes32(1), Hashes.sha256(new byte[(int) n]),
                    TestStates.PEER, 1_000, 18, Optional.empty(), Optional.empty(), List.of(), Optional.empty(),
                    one.order().limits());
            return ledger.paid().put(new PaymentView(1, order, 1, one.status(), one.preimage(), one.failure(),
                    List.of()));
        }).toList();
        for (CompletionStage<?> put : puts) {
            get(put);
        }
        for (boolean backwards : List.of(true, false)) {
            List<Long> page = get(ledger.payments(new Ledger.Query(NodeLedger.ANY_STATE, 0, backwards, 0,
                    Ledger.NEVER, 1_100))).stream().map(Listed::number).toList();
            assertThat(page).hasSize(1_100).isSorted().doesNotHaveDuplicates();
            assertThat(page.getFirst()).isEqualTo(backwards ? 101 : 1);
        }
    }

    private static StoredInvoice invoice(int n, long createdAt) {
        Bytes32 preimage = TestStates.bytes32(n);
        Bytes32 hash = Hashes.sha256(preimage.toArray());
        Invoice written = new Invoice(InvoiceNetwork.REGTEST, OptionalLong.of(5_000), createdAt, hash,
                TestStates.bytes32(n + 50), Optional.of("n " + n), Optional.empty(), 3_600, 18, List.of(), List.of(),
                Features.of(Features.VAR_ONION_OPTIN, Features.PAYMENT_SECRET), Optional.empty(), KEY.publicKey());
        return new StoredInvoice(hash, Optional.of(preimage), TestStates.bytes32(n + 50), OptionalLong.of(5_000),
                createdAt, 3_600, 18, InvoiceCodec.encode(written, KEY), "");
    }

    @Test
    void invoicesAreOpenUntilTheyArePaidOrTooOld() throws Exception {
        get(ledger.invoiced().put(new InvoiceView(invoice(1, NOW - 3_600), 0, Optional.empty())));
        get(ledger.invoiced().put(new InvoiceView(invoice(2, NOW - 10), 0, Optional.empty())));
        get(ledger.invoiced().find(new InvoiceView(invoice(3, NOW - 9), 0, Optional.empty())));
        get(ledger.invoiced().put(new InvoiceView(invoice(2, NOW - 10), 5_000, Optional.of(NOW * 1000))));
        List<ListedInvoice> all = get(ledger.invoices(latest(9)));
        assertThat(all).extracting(each -> each.view().status()).containsExactly(InvoiceStatus.CANCELED,
                InvoiceStatus.SETTLED, InvoiceStatus.OPEN);
        assertThat(all).extracting(ListedInvoice::number).containsExactly(1L, 2L, 3L);
        assertThat(all).extracting(ListedInvoice::settled).containsExactly(0L, 1L, 0L);
        assertThat(get(ledger.settledInvoices(0, 9))).extracting(ListedInvoice::number).containsExactly(2L);
        assertThat(get(ledger.settledInvoices(1, 9))).isEmpty();
        assertThat(get(ledger.lastSettleIndex())).isOne();
        assertThat(pending()).extracting(ListedInvoice::number).containsExactly(3L);
        assertThat(get(ledger.invoiceAt(TestStates.bytes32(52)))).isEqualTo(hash(2));
        assertThatThrownBy(() -> get(ledger.invoiceAt(TestStates.bytes32(99)))).hasMessageContaining("no invoice");
    }

    /** Strangers have left them unpaid. */
    @Test
    void ofManyOldInvoicesFewAreAskedAtOnceAndNoneTwice() throws Exception {
        List<StoredInvoice> old = new ArrayList<>();
        for (int n = 1; n <= 40; n++) {
            old.add(invoice(n, NOW - 3_600));
            get(ledger.invoiced().put(new InvoiceView(old.getLast(), 0, Optional.empty())));
        }
        Deque<Runnable> asked = new ArrayDeque<>();
        NodeLedger own = NodeLedger.of(database, new KryoCodec(NodeRegistry.create()), Runnable::run, ledger.clock(),
                hash -> CompletableFuture.supplyAsync(() -> new InvoiceAnswer.Found(new InvoiceView(
                        old.stream().filter(one -> one.paymentHash().equals(hash)).findAny().orElseThrow(), 2,
                        InvoiceStatus.CANCELED, 0, Optional.empty())), asked::add));

        CompletionStage<List<ListedInvoice>> page = own.invoices(latest(40));
        while (!asked.isEmpty()) {
            assertThat(asked).hasSizeLessThanOrEqualTo(16);
            asked.removeLast().run();
        }

        assertThat(get(page)).extracting(ListedInvoice::number).hasSize(40).isSorted();
        assertThat(own.invoices(latest(40))).isCompleted();
    }

    @Test
    void whoSettlesWhileTheChainIsOutOfSightIsToldToTryAgain() {
        assertThat(NodeInvoices.refusal(InvoiceStatus.ACCEPTED).code())
                .isEqualTo(Refused.Code.UNAVAILABLE);
        assertThat(NodeInvoices.refusal(InvoiceStatus.CANCELED).code())
                .isEqualTo(Refused.Code.FAILED_PRECONDITION);
    }

    private static InvoiceView held(int n, long revision, InvoiceStatus status) {
        return new InvoiceView(invoice(n, NOW - 9_000), revision, status, 5_000, Optional.empty());
    }

    /** However old it is: the payer's money waits. */
    @Test
    void aPaymentThatWaitsForTheOperatorIsPendingUntilItIsGivenBack() throws Exception {
        get(ledger.invoiced().put(held(1, 2, InvoiceStatus.ACCEPTED)));
        get(ledger.invoiced().put(held(2, 2, InvoiceStatus.ACCEPTED)));
        assertThat(pending()).extracting(each -> each.view().status())
                .containsExactly(InvoiceStatus.ACCEPTED, InvoiceStatus.ACCEPTED);
        get(ledger.invoiced().put(held(2, 3, InvoiceStatus.CANCELED)));
        get(ledger.invoiced().put(held(2, 2, InvoiceStatus.ACCEPTED)));
        assertThat(pending()).extracting(ListedInvoice::number).containsExactly(1L);
        assertThat(get(ledger.invoices(latest(9)))).extracting(each -> each.view().status())
                .containsExactly(InvoiceStatus.ACCEPTED, InvoiceStatus.CANCELED);
    }
}
