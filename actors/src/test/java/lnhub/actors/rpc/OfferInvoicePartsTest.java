package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.api.PaymentTarget;
import lnhub.actors.api.SendPayment;
import lnhub.actors.services.NodeFacts;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.offer.Bolt12Offer;
import lnhub.protocol.offer.InvoiceRequest;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Into how many parts the payment of a BOLT 12 invoice may and must be split (BOLT 12, "Invoice Features"). */
@Tag("ci")
class OfferInvoicePartsTest {

    private static final PrivateKey ISSUER = PrivateKey.wrap(TestStates.bytes32(7).toArray());

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"19, 1, 9223372036854775807", "17, 16, 9223372036854775807", "16, 16, 2501"})
    void itsFeatureBitDecides(int bit, int maxParts, long maxPartMsat) throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            String invoice = invoice(hub.services.facts(), Features.of(bit));

            new PaymentCalls(hub.services).send(new SendPayment(new PaymentTarget.ToInvoice(invoice, 0),
                    10, Duration.ofMinutes(1), 16, OptionalInt.empty(), List.of(), true, false, Optional.empty(),
                    Map.of(), Long.MAX_VALUE), null);

            assertThat(hub.payments.orders).singleElement().satisfies(order -> {
                assertThat(order.maxParts()).isEqualTo(maxParts);
                assertThat(order.maxPartMsat()).isEqualTo(maxPartMsat);
            });
        }
    }

    private static String invoice(NodeFacts node, Features features) throws MalformedMessage {
        long now = node.clock().instant().getEpochSecond();
        Bolt12Offer offer = Bolt12Offer.decode(Bolt12Offer.write(TestStates.HASH, node.chainHash(), ISSUER.publicKey(),
                List.of(), Optional.of(5_001L), "tea", Optional.empty(), Optional.empty()));
        InvoiceRequest request = InvoiceRequest.of(offer, new InvoiceRequest.Wanted(Optional.empty(), Optional.empty(),
                Optional.empty()), node.chainHash(), ISSUER, now);
        PaymentPath path = new PaymentPath(BlindedPath.of(RouteBlinding.create(ISSUER, List.of(ISSUER.publicKey()),
                List.of(Bytes.EMPTY))), new PaymentPath.Terms(0, 0, 80, 1, 9_000));
        return Bolt12Invoice.answering(request, Optional.empty(),
                Bolt12Invoice.unsigned(request, List.of(path), features, now, TestStates.HASH, 5_001,
                        ISSUER.publicKey()).sign(ISSUER)).text();
    }
}
