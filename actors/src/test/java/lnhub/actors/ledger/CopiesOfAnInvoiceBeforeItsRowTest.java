package lnhub.actors.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorSystem;
import java.lang.ref.WeakReference;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import lnhub.actors.Questions;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.entity.OperatorList;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceIssuer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.news.Feed;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Ledger;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A payer can make an invoice's record 100 KB, by a hundred parts. Each is delivered again until that is listed. */
@Tag("ci")
@Timeout(120)
class CopiesOfAnInvoiceBeforeItsRowTest {
    private static final int HEIGHT = 800_000;
    private static final int PARTS = 100;
    private static final long PART_MSAT = 1_000;
    private static final int FEW = 4;
    private static final NewInvoice WANTED = new NewInvoice(OptionalLong.of(PARTS * PART_MSAT), "a test",
            Optional.empty(), Optional.empty(), 3600, 80, List.of(), List.of());

    private final KryoCodec codec = new KryoCodec(NodeRegistry.create());
    private final List<WeakReference<byte[]>> records = new CopyOnWriteArrayList<>();
    /** Never run: the threads are busy with others. */
    private final List<Runnable> behindOthers = new CopyOnWriteArrayList<>();
    private final LedgerList<InvoiceView> list = new LedgerList<>(new Ledger(null, Ledger.Kind.INVOICE),
            InvoiceView.class, this::entry, codec, new Questions(behindOthers::add));
    private ActorSystem<Void> system;

    @BeforeEach
    void start() throws Exception {
        system = TestClusters.ofOne();
    }

    @AfterEach
    void stop() {
        ActorTestKit.shutdown(system);
    }

    @Test
    void doNotWaitForEachPart() throws Exception {
        pay(1, list, news -> { });

        assertThat(recordsInMemory()).isLessThanOrEqualTo(FEW);
    }

    @Test
    void norForEachRepetition() throws Exception {
        pay(3, list, news -> { });

        assertThat(recordsInMemory()).isLessThanOrEqualTo(FEW);
    }

    @Test
    void norForWhoFollowsInvoices() throws Exception {
        pay(3, paid -> new CompletableFuture<>(), followed());

        assertThat(recordsInMemory()).isLessThanOrEqualTo(FEW);
        assertThat(behindOthers.size()).as("questions to the database").isLessThanOrEqualTo(FEW);
    }

    /** The payer's channel has ended on chain, and they were dust. */
    @Test
    void norForEachHeldPartThatIsGone() throws Exception {
        Invoices invoices = invoices(list, followed());
        StoredInvoice invoice = view(invoices.hold(TestStates.bytes32(2), WANTED).toCompletableFuture().get())
                .invoice();
        for (int id = 0; id < PARTS; id++) {
            invoices.receive(TestStates.ref(1), part(invoice, id), HEIGHT, HEIGHT, TestStates.id(1));
        }
        for (int id = 0; id < PARTS; id++) {
            invoices.receive(TestStates.ref(1), part(invoice, id).gone(), HEIGHT, HEIGHT, TestStates.id(1));
        }
        assertThat(view(invoices.lookup(invoice.paymentHash()).toCompletableFuture().get()).status())
                .isEqualTo(InvoiceStatus.CANCELED);

        assertThat(recordsInMemory()).isLessThanOrEqualTo(2 * FEW);
    }

    private Consumer<InvoiceView> followed() {
        Feed<ListedInvoice> followed = Feed.local(system, "invoices", ListedInvoice.class);
        followed.listen(told -> { });
        return news -> NodeInvoices.publish(news, list, followed);
    }

    private Invoices invoices(OperatorList<InvoiceView> into, Consumer<InvoiceView> news) {
        return Invoices.start(system, new InvoiceIssuer(InvoiceNetwork.REGTEST,
                new LocalNodeSigner(PrivateKey.wrap(TestStates.bytes32(1).toArray())),
                SecretSource.of(new SecureRandom())), (channel, answer) -> { }, Clock.systemUTC(), into, news,
                () -> true);
    }

    private void pay(int deliveries, OperatorList<InvoiceView> into, Consumer<InvoiceView> news) throws Exception {
        Invoices invoices = invoices(into, news);
        StoredInvoice invoice = view(invoices.add(WANTED).toCompletableFuture().get()).invoice();
        for (int round = 0; round < deliveries; round++) {
            for (int id = 0; id < PARTS; id++) {
                invoices.receive(TestStates.ref(1), part(invoice, id), HEIGHT, HEIGHT, TestStates.id(1));
            }
            // Answered behind them.
            assertThat(view(invoices.lookup(invoice.paymentHash()).toCompletableFuture().get()).status())
                    .isEqualTo(InvoiceStatus.ACCEPTED);
        }
    }

    private static InvoiceView view(InvoiceAnswer answer) {
        return ((InvoiceAnswer.Found) answer).view();
    }

    private static Effect.Deliver part(StoredInvoice invoice, long id) {
        long expiry = HEIGHT + 80;
        return new Effect.Deliver(id, invoice.paymentHash(), PART_MSAT, expiry,
                new HopPayload.Final(PART_MSAT, expiry, Optional.of(invoice.paymentSecret()), PARTS * PART_MSAT,
                        Optional.empty(), Map.of(HopPayload.Final.FIRST_CUSTOM + 1, Bytes.wrap(new byte[1_100]))));
    }

    private Ledger.Entry entry(InvoiceView view) {
        byte[] record = codec.encode(view);
        records.add(new WeakReference<>(record));
        return new Ledger.Entry(view.invoice().paymentHash(), view.revision(), 0,
                view.status() == InvoiceStatus.SETTLED ? Ledger.State.SUCCEEDED : Ledger.State.OPEN, Ledger.NEVER,
                Optional.empty(), record);
    }

    private long recordsInMemory() {
        System.gc();
        return records.stream().filter(record -> !record.refersTo(null)).count();
    }
}
