package lnhub.actors.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.entity.OperatorList;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceIssuer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.invoice.NewInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.signer.LocalNodeSigner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The journal says that an invoice is paid, and its row in the list does not. */
@Tag("proof")
@Timeout(300)
class PaidInvoiceWithoutItsRowTest {
    private static final int HEIGHT = 800_000;
    private static final long AMOUNT = 100_000;
    private static final NewInvoice WANTED = new NewInvoice(OptionalLong.of(AMOUNT), "a test", Optional.empty(),
            Optional.empty(), 3600, 80, List.of(), List.of());

    private final CompletableFuture<Command> answered = new CompletableFuture<>();
    private final CompletableFuture<Object> listed = new CompletableFuture<>();
    @TempDir
    private Path folder;
    private HikariDataSource database;
    private NodeLedger ledger;
    private ActorTestKit kit;
    private Invoices invoices;
    private StoredInvoice invoice;

    @BeforeEach
    void issue() throws Exception {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        ledger = NodeLedger.of(database, new KryoCodec(NodeRegistry.create()), Runnable::run, Clock.systemUTC(),
                hash -> invoices.expire(hash));
        start(paid -> listed);
        InvoiceView open = ((InvoiceAnswer.Found) invoices.add(WANTED).toCompletableFuture().get()).view();
        ledger.invoiced().put(open).toCompletableFuture().get();
        invoice = open.invoice();
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
        database.close();
    }

    /** With the preimage its channel never asks again, and this process may end before the list is written. */
    @Test
    void isNotAnsweredWhileAFrozenProcessMayHoldTheList() throws Exception {
        deliver();
        assertThat(answered).failsWithin(Duration.ofSeconds(12));
        pay();
    }

    /** A standby lacks the record that cancelled it; the row was written to that standby afterwards. */
    @Test
    void isNotShownAsCancelledByTheRowOfALostRecord() throws Exception {
        ledger.invoiced().put(new InvoiceView(invoice, 2, InvoiceStatus.CANCELED, 0, Optional.empty()))
                .toCompletableFuture().get();
        pay();

        assertThat(new NodeInvoices(invoices, ledger.invoiced(), Clock.systemUTC(), () -> HEIGHT)
                .lookup(invoice.paymentHash()).toCompletableFuture().get().view().paidMsat()).isEqualTo(AMOUNT);
    }

    private void start(OperatorList<InvoiceView> list) throws Exception {
        kit = ActorTestKit.create(TestClusters.ofOne(JournalConfig.h2(folder)));
        invoices = Invoices.start(kit.system(), new InvoiceIssuer(InvoiceNetwork.REGTEST,
                new LocalNodeSigner(PrivateKey.wrap(TestStates.bytes32(1).toArray())),
                SecretSource.of(new SecureRandom())),
                (channel, answer) -> answered.complete(answer), Clock.systemUTC(), list, news -> { }, () -> true);
    }

    private void deliver() {
        long expiry = HEIGHT + 80;
        invoices.receive(TestStates.ref(1), new Effect.Deliver(7, invoice.paymentHash(), AMOUNT, expiry,
                new HopPayload.Final(AMOUNT, expiry, Optional.of(invoice.paymentSecret()), AMOUNT, Optional.empty(),
                        Optional.empty())), HEIGHT, HEIGHT, TestStates.id(1));
    }

    private void pay() throws Exception {
        listed.complete(null);
        deliver();
        assertThat(((Command.Settle) answered.get()).settlement().isFulfilled()).isTrue();
    }
}
