package lnhub.ops.service.router;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListPaymentsRequest;
import org.junit.jupiter.api.Test;

/** The size of a page of payments or invoices. */
class LedgerMessagesTest {
    @Test
    void aPageHasAHundredByDefaultAndAtMostWhatTheManualStates() throws IOException {
        assertThat(LedgerMessages.query(ListPaymentsRequest.getDefaultInstance()).limit()).isEqualTo(100);
        int most = LedgerMessages.query(ListInvoiceRequest.newBuilder().setNumMaxInvoices(1L << 40).build()).limit();
        assertThat(Files.readString(Path.of("guide/api.md")))
                .contains(String.format(Locale.US, "exceeds %,d invoices or payments", most));
    }
}
