package lnhub.protocol.offer;

import static lnhub.protocol.BoltVectors.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From an offer over its request to the invoice, and what each reader refuses. */
class InvoiceExchangeTest {
    static final InvoiceRequest.Wanted AS_OFFERED =
            new InvoiceRequest.Wanted(Optional.empty(), Optional.empty(), Optional.empty());
    private static final PrivateKey ISSUER = key(1);
    private static final PrivateKey PAYER = key(2);
    private static final Bytes32 SEAL = Hashes.sha256(new byte[] {3});
    private static final long NOW = 1_800_000_000;
    private static final PaymentPath PATH = new PaymentPath(BlindedPath.of(RouteBlinding.create(key(4),
            List.of(ISSUER.publicKey()), List.of(Bytes.EMPTY))), new PaymentPath.Terms(1, 2, 80, 3, 9_000));

    private static String text() {
        return Bolt12Offer.write(SEAL, Rules.BITCOIN, ISSUER.publicKey(), List.of(PATH.path()), new Bolt12Offer.Terms(
                Optional.of(5_000L), "tea \u00e4", Optional.empty(), Optional.of(NOW), Optional.empty()));
    }

    private static InvoiceRequest request() throws MalformedMessage {
        return InvoiceRequest.of(Bolt12Offer.decode(text()), AS_OFFERED, Rules.BITCOIN, PAYER, NOW);
    }

    static Bytes invoice() throws MalformedMessage {
        return new LocalNodeSigner(ISSUER).signBolt12Invoice(Bolt12Invoice.unsigned(
                InvoiceRequest.decode(request().signed(PAYER)), List.of(PATH), Features.EMPTY, NOW, SEAL, 5_000,
                ISSUER.publicKey()));
    }

    /** @param hex empty: without that record */
    private static TlvBuilder with(TlvStream records, long type, String hex) {
        TlvBuilder changed = Rules.copy(Rules.only(records, other -> other != type && !Rules.isSignature(other)));
        return hex.isEmpty() ? changed : changed.put(type, Bytes.fromHex(hex));
    }

    @Test
    void theInvoiceSaysWhatIsPaidAndHow() throws MalformedMessage {
        String text = Bolt12Invoice.answering(request(), Optional.empty(), invoice()).text();

        Invoice payable = Bolt12Invoice.decode(text).payable(InvoiceNetwork.MAINNET);

        assertThat(payable.amountMsat()).hasValue(5_000);
        assertThat(payable.expiresAt()).isEqualTo(NOW + 7_200);
        assertThat(payable.blindedPaths()).containsExactly(PATH);
        assertThat(Bolt12Invoice.description(request().offer(), 5)).isEqualTo("tea ");
    }

    @ParameterizedTest
    @ValueSource(strings = {" %s\r\n", "lightning:%s", "\ufeff%s", "bitcoin:?amount=1&lno=%s&label=x", "LIGHTNING:%S"})
    void anOfferIsReadAsItIsPasted(String form) throws MalformedMessage {
        assertThat(Bolt12Offer.decode(Bolt12Text.bare(form.formatted(text()))).isSealedWith(SEAL)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"8, 01", "14, ''", "4, ''", "33, 00"})
    void anOfferThatIsAlteredIsNotOurs(long type, String hex) throws MalformedMessage {
        assertThat(Bolt12Offer.read(with(request().offer().records(), type, hex).build()).isSealedWith(SEAL)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"14, 01, , , expired at 1970-01-01T00:00:01Z",
        "2, 0101010101010101010101010101010101010101010101010101010101010101, , , another network",
        "8, '', , , no amount", "6, 555344, , , another currency", "33, 00, 4999, , at least 5000 msat",
        "33, 00, , 2, takes no quantity", "20, 03, , 4, 1 to 3", "20, 03, 14999, 3, at least 15000 msat",
        "20, 7fffffffffffffff, , 4611686018427387904, 21 million", "33, 00, -1, , at least 5000 msat"})
    void whatCannotBeAskedForIsNamed(long type, String hex, Long amountMsat, Long quantity, String cause)
            throws MalformedMessage {
        Bolt12Offer offer = Bolt12Offer.read(with(request().offer().records(), type, hex).build());

        assertThatThrownBy(() -> InvoiceRequest.of(offer, new InvoiceRequest.Wanted(Optional.ofNullable(amountMsat),
                Optional.ofNullable(quantity), Optional.empty()), Rules.BITCOIN, PAYER, NOW))
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource({"0, '', 2, invreq_metadata is missing", "84, 01, 2, feature bit 0", "161, 00, 2, no request may have",
        "91, 012000, 2, invreq_bip_353_name", "82, 01, 2, at least 5000 msat", "89, 00, 9, signature is wrong"})
    void aWrongRequestIsRefused(long type, String hex, int signer, String cause) throws MalformedMessage {
        Bytes signed = TlvCodec.encode(MerkleSignature.sign("invoice_request", with(request().records(), type, hex),
                key(signer)));

        assertThatThrownBy(() -> InvoiceRequest.decode(signed).amountMsat(Rules.BITCOIN, NOW))
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource({"170, 1389, 1, not the amount of the request", "89, 00, 1, does not repeat our request",
        "168, '', 1, invoice_payment_hash is missing", "174, 01, 1, feature bit 0", "178, 00, 1, unknown even",
        "162, 0000000000000000000000000000000000000000000000000000000101, 1, no blinded path",
        "164, ffffffffffffffff, 1, too large", "177, 00, 9, signature is wrong",
        "176, 0324653eac434488002cc06bbfb7f10fe18991e35f9fe4302dbea6d2353dc0ab1c, 1, the offer's issuer"})
    void aWrongInvoiceIsRefused(long type, String hex, int signer, String cause) throws MalformedMessage {
        Bytes signed = TlvCodec.encode(MerkleSignature.sign("invoice",
                with(TlvCodec.anyRecords(invoice()), type, hex), key(signer)));

        assertThatThrownBy(() -> Bolt12Invoice.answering(request(), Optional.empty(), signed))
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n  ", " ", "+\n", "\u00ad"})
    void anOfferThatIsBrokenOverLinesIsRead(String joint) throws MalformedMessage {
        String broken = text().replaceAll("(.{40})(?=.)", "$1" + joint);

        assertThat(Bolt12Offer.decode(Bolt12Text.bare(broken)).isSealedWith(SEAL)).isTrue();
    }

    static Stream<Arguments> anIssuersReasonIsShown() {
        return Stream.of(Arguments.of("Failed invreq lnr1" + "q".repeat(400) + ": Sold out",
                        "Failed invreq lnr1qqqqqqqq...: Sold out"),
                Arguments.of("ung\u00fcltig\n\u202e", "ung\u00fcltig\\u000a\\u202e"),
                Arguments.of("a ".repeat(9_000) + "end", "a ".repeat(125) + "..." + "a ".repeat(122) + "end"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource
    void anIssuersReasonIsShown(String sent, String shown) {
        assertThat(InvoiceError.decode(InvoiceError.encode(sent))).isEqualTo(shown);
    }
}
