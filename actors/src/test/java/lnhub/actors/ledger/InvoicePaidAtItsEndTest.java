package lnhub.actors.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceIssuer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Ledger;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.signer.LocalNodeSigner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is open and too old is shown as cancelled, which is final: a shop that is told so gives nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InvoicePaidAtItsEndTest {
    private static final int HEIGHT = 800_000;
    private static final long AMOUNT = 100_000;
    private static final Ledger.Query LATEST = new Ledger.Query(NodeLedger.ANY_STATE, 0, true, 0, Ledger.NEVER, 1);

    private final ActorTestKit kit = ActorTestKit.create("ends", ConfigFactory.parseString("""
            akka.loglevel = WARNING
            akka.actor.provider = cluster
            akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            akka.persistence.journal.plugin = "akka.persistence.journal.inmem"
            akka.cluster.jmx.enabled = off
            akka.coordinated-shutdown.run-by-actor-system-terminate = off
            """).withFallback(ConfigFactory.load()));
    private final AtomicLong seconds = new AtomicLong(1_700_000_000);
    private final InstantSource time = () -> Instant.ofEpochSecond(seconds.get());
    private final Clock clock = time.withZone(ZoneOffset.UTC);
    /** What waits for the list, which answers when the test lets it. */
    private final BlockingQueue<Runnable> questions = new LinkedBlockingQueue<>();
    private HikariDataSource database;
    private NodeLedger ledger;
    private Invoices invoices;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        ledger = NodeLedger.of(database, new KryoCodec(NodeRegistry.create()), questions::add, clock,
                hash -> invoices.expire(hash));
        Cluster cluster = Cluster.get(kit.system());
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        invoices = Invoices.start(kit.system(), new InvoiceIssuer(InvoiceNetwork.REGTEST,
                new LocalNodeSigner(PrivateKey.wrap(TestStates.bytes32(1).toArray())),
                SecretSource.of(new SecureRandom())), (channel, answer) -> { }, time, ledger.invoiced(), news -> { },
                () -> true);
    }

    @AfterEach
    void listAll() {
        while (!questions.isEmpty()) {
            questions.remove().run();
        }
    }

    @AfterAll
    void stop() {
        kit.shutdownTestKit();
        database.close();
    }

    @ParameterizedTest(name = "the list answers after {0} s")
    @ValueSource(ints = {0, 2})
    void oneThatIsPaidWhileTheListIsAskedIsNotCalledCancelled(int late) throws Exception {
        StoredInvoice invoice = inItsLastSecond();
        assertThat(answered(api(clock).lookup(invoice.paymentHash()))).isEqualTo(InvoiceStatus.OPEN);
        CompletionStage<ListedInvoice> shown = api(clock).lookup(invoice.paymentHash());
        Runnable question = questions.poll(60, TimeUnit.SECONDS);

        assertThat(pay(invoice)).isEqualTo(InvoiceStatus.ACCEPTED);
        seconds.addAndGet(late);
        question.run();

        assertThat(answered(shown)).isNotEqualTo(InvoiceStatus.CANCELED);
    }

    @Test
    void oneThatNobodyHasPaidIs() throws Exception {
        StoredInvoice invoice = inItsLastSecond();
        seconds.incrementAndGet();
        assertThat(answered(api(clock).lookup(invoice.paymentHash()))).isEqualTo(InvoiceStatus.CANCELED);
        assertThat(pay(invoice)).isEqualTo(InvoiceStatus.CANCELED);
    }

    @Test
    void whatAProcessWhoseClockIsAheadCallsCancelledIsNotPaid() throws Exception {
        StoredInvoice invoice = inItsLastSecond();
        Clock ahead = Clock.offset(clock, Duration.ofSeconds(1));
        InvoiceStatus shown = answered(api(ahead).lookup(invoice.paymentHash()));
        assertThat(List.of(shown, pay(invoice))).isNotEqualTo(List.of(InvoiceStatus.CANCELED, InvoiceStatus.ACCEPTED));
    }

    @Test
    void whatItHasEndedIsNotShownAsOpenByAnother() throws Exception {
        StoredInvoice invoice = inItsLastSecond();
        answered(api(Clock.offset(clock, Duration.ofSeconds(1))).lookup(invoice.paymentHash()));
        InvoiceStatus shown = answered(api(clock).lookup(invoice.paymentHash()));
        assertThat(List.of(shown, pay(invoice))).isNotEqualTo(List.of(InvoiceStatus.OPEN, InvoiceStatus.OPEN));
    }

    /** All clocks are right. Its host has the payment in the journal, and not yet in the list: it may have died. */
    @Test
    void oneThatIsPaidIsNotListedAsCancelledByAnotherProcess() throws Exception {
        StoredInvoice invoice = inItsLastSecond();
        assertThat(answered(api(clock).lookup(invoice.paymentHash()))).isEqualTo(InvoiceStatus.OPEN);
        assertThat(pay(invoice)).isEqualTo(InvoiceStatus.ACCEPTED);
        seconds.incrementAndGet();

        NodeLedger other = NodeLedger.of(database, new KryoCodec(NodeRegistry.create()), Runnable::run, clock,
                invoices::expire);
        ListedInvoice shown = other.invoices(LATEST).toCompletableFuture().get().getLast();

        assertThat(shown.view().invoice().paymentHash()).isEqualTo(invoice.paymentHash());
        assertThat(shown.view().status()).isNotEqualTo(InvoiceStatus.CANCELED);
    }

    @Test
    void whatAProcessWhoseClockIsAheadListsAsCancelledIsNotPaid() throws Exception {
        StoredInvoice invoice = inItsLastSecond();
        answered(api(clock).lookup(invoice.paymentHash()));
        NodeLedger ahead = NodeLedger.of(database, new KryoCodec(NodeRegistry.create()), Runnable::run,
                Clock.offset(clock, Duration.ofSeconds(1)), invoices::expire);
        ListedInvoice shown = ahead.invoices(LATEST).toCompletableFuture().get().getLast();

        assertThat(List.of(shown.view().status(), pay(invoice)))
                .containsExactly(InvoiceStatus.CANCELED, InvoiceStatus.CANCELED);
    }

    private NodeInvoices api(Clock own) {
        return new NodeInvoices(invoices, ledger.invoiced(), own, () -> HEIGHT);
    }

    private InvoiceStatus answered(CompletionStage<ListedInvoice> asked) throws Exception {
        CompletableFuture<ListedInvoice> answer = asked.toCompletableFuture();
        AtomicBoolean done = new AtomicBoolean();
        answer.whenComplete((shown, failure) -> questions.add(() -> done.set(true)));
        while (!done.get()) {
            questions.poll(60, TimeUnit.SECONDS).run();
        }
        return answer.get().view().status();
    }

    private StoredInvoice inItsLastSecond() {
        StoredInvoice invoice = found(invoices.add(new NewInvoice(OptionalLong.of(AMOUNT), "a test", Optional.empty(),
                Optional.empty(), 3600, 80, List.of(), List.of()))).view().invoice();
        seconds.addAndGet(3599);
        return invoice;
    }

    private InvoiceStatus pay(StoredInvoice invoice) {
        long expiry = HEIGHT + 80;
        invoices.receive(TestStates.ref(1), new Effect.Deliver(7, invoice.paymentHash(), AMOUNT, expiry,
                new HopPayload.Final(AMOUNT, expiry, Optional.of(invoice.paymentSecret()), AMOUNT, Optional.empty(),
                        Optional.empty())), HEIGHT, HEIGHT, TestStates.id(1));
        return found(invoices.lookup(invoice.paymentHash())).view().status();
    }

    private static InvoiceAnswer.Found found(CompletionStage<InvoiceAnswer> answer) {
        return (InvoiceAnswer.Found) answer.toCompletableFuture().join();
    }
}
