package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.invoice.InvoiceAnswer;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.PayingHtlc;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.actors.ledger.NodeLedger;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.services.Refusals;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Following one invoice, or all of them. */
@Timeout(120)
class InvoiceStreamsTest extends HubFixture {
    private final RecordedUpdates<ListedInvoice> updates = new RecordedUpdates<>();
    private NodeLedger ledger;

    @BeforeEach
    void openLedger() {
        ledger = NodeLedger.of(hub.database, new KryoCodec(NodeRegistry.create()), Runnable::run,
                hub.services.facts().clock(), _ -> CompletableFuture.completedStage(new InvoiceAnswer.Unknown()));
    }

    private static InvoiceView invoice(int n, InvoiceStatus status) {
        Bytes32 preimage = TestStates.bytes32(n);
        return new InvoiceView(new StoredInvoice(Hashes.sha256(preimage.toArray()), Optional.of(preimage), preimage,
                OptionalLong.of(1_000), TestHub.NOW.getEpochSecond(), 60, 18, "", ""), status.ordinal() + 1, status, 0,
                Optional.empty());
    }

    private static ListedInvoice listed(InvoiceStatus status) {
        return new ListedInvoice(invoice(1, status), 1, 0);
    }

    /** @param now null: there is no such invoice yet */
    private void followOne(InvoiceStatus now) {
        new InvoiceStream(hub.services, _ -> now == null ? CompletableFuture.failedStage(Refusals.notFound("none"))
                : CompletableFuture.completedStage(listed(now)),
                invoice(1, InvoiceStatus.OPEN).invoice().paymentHash(), updates).start();
    }

    /** ACCEPTED with the preimage is left out of the changes. Events are shown as recorded, whatever their age. */
    @ParameterizedTest(name = "{0}, then {1}")
    @CsvSource({", OPEN SETTLED, OPEN SETTLED", "OPEN, OPEN CANCELED, OPEN CANCELED", "SETTLED, OPEN, SETTLED",
        "OPEN, ACCEPTED SETTLED, OPEN SETTLED", "ACCEPTED, OPEN SETTLED, ACCEPTED SETTLED"})
    void oneInvoiceIsFollowedToItsEnd(InvoiceStatus now, String changes, String shown) throws Exception {
        followOne(now);
        for (String change : changes.split(" ")) {
            hub.feeds.invoices().tell(listed(InvoiceStatus.valueOf(change)));
        }

        for (String status : shown.split(" ")) {
            updates.expect(listed(InvoiceStatus.valueOf(status)));
        }
        updates.expect(RecordedUpdates.END);
    }

    @Test
    void missedInvoicesAreReplayedInTheirOrder() throws Exception {
        for (int n = 1; n <= 50; n++) {
            ledger.invoiced().put(invoice(n, InvoiceStatus.OPEN));
        }
        ledger.invoiced().put(invoice(9, InvoiceStatus.SETTLED));
        ledger.invoiced().put(invoice(7, InvoiceStatus.SETTLED));

        Subscription following = InvoicesStream.start(hub.services, ledger, 3, 0, updates);
        for (int n = 4; n <= 50; n++) {
            assertThat(updates.next(ListedInvoice.class).number()).isEqualTo(n);
        }
        following.cancel();
        InvoicesStream.start(hub.services, ledger, 0, 1, updates);
        assertThat(updates.next(ListedInvoice.class)).extracting(ListedInvoice::number, ListedInvoice::settled)
                .containsExactly(7L, 2L);
        assertThat(updates.isQuiet()).isTrue();
        assertThatThrownBy(() -> InvoicesStream.start(hub.services, ledger, -1, 0, updates))
                .hasMessageContaining("begin with 1");
    }

    /** A standby that lacks the last seconds gives their settle indexes once more. */
    @Test
    void aSettleIndexThatIsGivenAgainAfterAFailoverIsShownAgain() throws Exception {
        InvoicesStream.start(hub.services, ledger, 0, 0, updates);
        ledger.invoiced().put(invoice(1, InvoiceStatus.SETTLED));

        for (int n = 1; n <= 2; n++) {
            hub.feeds.invoices().tell(new ListedInvoice(invoice(n, InvoiceStatus.SETTLED), n, 1));
            assertThat(updates.next(ListedInvoice.class).number()).isEqualTo(n);
        }
    }

    /** A process that is cut off takes payments for some seconds more. They are listed, and their events are lost. */
    @Tag("proof")
    @Test
    void aPaymentWhoseEventIsLostIsShownAllTheSame() throws Exception {
        ledger.invoiced().put(invoice(1, InvoiceStatus.SETTLED));
        InvoicesStream.start(hub.services, ledger, 0, 0, updates);

        ledger.invoiced().put(invoice(2, InvoiceStatus.SETTLED));

        assertThat(updates.next(ListedInvoice.class).settled()).isEqualTo(2);
    }

    /** A stream ends when 256 KB wait for its client, and a payer can make an invoice take 140 KB there. */
    @ParameterizedTest(name = "after add index {0}")
    @CsvSource({"0, 2", "1, 4"})
    void largeInvoicesAreSentOneAtATime(long added, int all) throws Exception {
        for (int n = 1; n <= 3; n++) {
            ledger.invoiced().put(new InvoiceView(invoice(n, InvoiceStatus.SETTLED).invoice(), 2, InvoiceStatus.SETTLED,
                    1_000, Optional.of(1L), Collections.nCopies(100, new PayingHtlc(n, 10, Optional.empty(),
                            InvoiceStatus.SETTLED, Optional.of(1L), Map.of()))));
        }
        List<ListedInvoice> sent = new CopyOnWriteArrayList<>();
        BlockingQueue<Runnable> whenRead = new LinkedBlockingQueue<>();

        InvoicesStream.start(hub.services, ledger, added, 1, new Updates<>() {
            @Override
            public void next(ListedInvoice invoice) {
                sent.add(invoice);
            }

            @Override
            public void whenRead(Runnable next) {
                whenRead.add(next);
            }

            @Override
            public void completed() {
                updates.completed();
            }

            @Override
            public void failed(Throwable cause) {
                updates.failed(cause);
            }
        });

        for (int read = 1; read <= all; read++) {
            Runnable next = whenRead.take();
            assertThat(sent).hasSize(read);
            next.run();
        }
        assertThat(updates.isQuiet()).isTrue();
    }
}
