package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.Invoice;
import lnhub.actors.api.InvoiceState;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A process that is cut off takes payments for some seconds more. They are in the list, and their news is lost. */
@Tag("proof")
@Timeout(120)
class PaidInAProcessThatIsCutOffTest extends HubFixture {

    /** His stream stays open, and the next number that he hears makes him skip this one for good. */
    @Test
    void whoHasNamedNoNumberIsToldOfItAllTheSame() throws Exception {
        hub.payments.listed.add(paid(1));
        RecordedUpdates<Invoice> shop = new RecordedUpdates<>();
        hub.invoiceCalls.invoices(0, 0, shop);
        hub.awaitWritten();

        hub.payments.listed.add(paid(2));

        assertThat(shop.next(Invoice.class).settleIndex()).isEqualTo(2);
    }

    private static Invoice paid(int number) {
        return new Invoice(TestStates.bytes32(number), Optional.of(TestStates.PREIMAGE), TestStates.PREIMAGE, 1_000,
                "", Optional.empty(), "", TestHub.NOW, Duration.ofHours(1), 18, InvoiceState.SETTLED, 0,
                Optional.empty(), number, number, Features.EMPTY, List.of(), List.of(), Optional.empty());
    }
}
