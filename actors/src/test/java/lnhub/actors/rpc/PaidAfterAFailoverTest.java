package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.actors.api.Invoice;
import lnhub.actors.api.InvoiceState;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.invoice.StoredInvoice;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A standby that lacks the last seconds gives their numbers once more, to payments of which nothing is lost. */
@Timeout(120)
class PaidAfterAFailoverTest extends HubFixture {

    @Test
    void whoHasNamedNoNumberIsToldOfIt() throws Exception {
        RecordedUpdates<Invoice> shop = new RecordedUpdates<>();
        hub.invoiceCalls.invoices(0, 0, shop);
        paidAsTheFirst(1);
        assertThat(shop.next(Invoice.class).addIndex()).isEqualTo(1);

        hub.payments.listed.clear();
        paidAsTheFirst(2);

        assertThat(shop.next(Invoice.class).addIndex()).isEqualTo(2);
    }

    private void paidAsTheFirst(int number) {
        Bytes32 hash = TestStates.bytes32(number);
        hub.payments.listed.add(new Invoice(hash, Optional.empty(), hash, 1_000, "", Optional.empty(), "", TestHub.NOW,
                Duration.ofHours(1), 18, InvoiceState.SETTLED, 1_000, Optional.of(TestHub.NOW), number, 1,
                Features.EMPTY, List.of(), List.of(), Optional.empty()));
        StoredInvoice stored = new StoredInvoice(hash, Optional.empty(), hash, OptionalLong.of(1_000),
                TestHub.NOW.getEpochSecond(), 3_600, 18, "", "");
        hub.feeds.invoices().tell(new ListedInvoice(
                new InvoiceView(stored, 1_000, Optional.of(TestHub.NOW.toEpochMilli())), number, 1));
    }
}
