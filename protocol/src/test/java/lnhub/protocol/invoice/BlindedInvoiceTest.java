package lnhub.protocol.invoice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** An invoice that lnd 0.21.99 has made with {@code addinvoice --blind}, on regtest. */
class BlindedInvoiceTest {
    static String ofLnd() {
        try (InputStream in = BlindedInvoiceTest.class.getResourceAsStream("/bolt11/lnd-blinded.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip();
        } catch (IOException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }

    @Test
    void itHasPathsInPlaceOfAPaymentSecret() throws MalformedInvoice {
        Invoice invoice = InvoiceCodec.decode(ofLnd());

        assertThat(invoice.amountMsat()).hasValue(20_000_000);
        assertThat(invoice.paymentSecret()).isEqualTo(Bytes32.ZEROES);
        assertThat(invoice.blindedPaths()).isNotEmpty().allSatisfy(path -> {
            assertThat(path.path().hops()).hasSize(3);
            assertThat(path.terms().cltvExpiryDelta()).as("of two hubs and the payee").isGreaterThan(160);
            assertThat(20_000_000L).isBetween(path.terms().htlcMinimumMsat(), path.terms().htlcMaximumMsat());
        });
    }
}
