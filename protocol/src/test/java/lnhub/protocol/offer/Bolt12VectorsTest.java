package lnhub.protocol.offer;

import static lnhub.protocol.BoltVectors.bytes;
import static lnhub.protocol.BoltVectors.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.BoltVectors;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvStream;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** BOLT 12's three JSON files, and whatever a fuzzer makes of them. */
@EnabledIf(BoltVectors.EXPECTED)
class Bolt12VectorsTest {
    private static Stream<JsonNode> rows(String file) {
        return BoltVectors.read("bolt12/" + file + "-test.json").valueStream();
    }

    static Stream<Arguments> texts() {
        return Stream.concat(rows("format-string").map(row -> Arguments.of(row.get("string").asText(), row)),
                rows("offers").map(row -> Arguments.of(row.get("bolt12").asText(), row)));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("texts")
    void anOfferIsReadOrRefusedAsTheVectorSays(String text, JsonNode row) throws MalformedMessage {
        if (!row.get("valid").asBoolean()) {
            assertThatThrownBy(() -> Bolt12Offer.decode(text), "%s", row).isInstanceOf(MalformedMessage.class);
            return;
        }
        TlvStream records = Bolt12Offer.decode(text).records();
        assertThat(Bolt12Text.encode("lno", records)).isEqualToIgnoringCase(text.replaceAll("[+\\s]", ""));
        row.path("fields").forEach(field ->
                assertThat(records.get(field.get("type").asLong())).contains(bytes(field.get("hex"))));
    }

    static Stream<JsonNode> trees() {
        return rows("signature");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("trees")
    void theMerkleRootIsThatOfTheVector(JsonNode row) throws MalformedMessage {
        String hex = row.get("leaves").valueStream().map(leaf -> leaf.fieldNames().next())
                .map(name -> name.substring(name.indexOf(',') + 1, name.length() - 1)).collect(Collectors.joining());

        assertThat(MerkleSignature.root(TlvCodec.anyRecords(Bytes.fromHex(hex))).toHex())
                .isEqualTo(row.get("merkle").asText());
    }

    private static Bytes signedRequest() throws MalformedMessage {
        return TlvCodec.encode(Bolt12Text.decode("lnr", trees().toList().getLast().get("bolt12").asText()));
    }

    @Test
    void theRequestOfTheVectorIsVerifiedAndSignedToTheByte() throws MalformedMessage {
        PrivateKey bob = PrivateKey.wrap(Bytes.fromHex("42".repeat(32)).toArray());

        assertThat(InvoiceRequest.decode(signedRequest()).signed(bob)).isEqualTo(signedRequest());
    }

    static Stream<byte[]> seeds() throws MalformedMessage {
        return Stream.concat(Stream.of(signedRequest().toArray(), InvoiceExchangeTest.invoice().toArray()),
                rows("offers").map(row -> row.get("bolt12").asText().getBytes(StandardCharsets.UTF_8)));
    }

    /** As text, and as the bytes of an onion message. */
    @MethodSource("seeds")
    @FuzzTest
    void anythingIsReadOrRefusedWithACause(byte[] bytes) {
        if (bytes != null) {
            Bytes any = Bytes.wrap(Arrays.copyOf(bytes, Math.min(bytes.length, 32_768)));
            List<ThrowingCallable> readers = List.of(
                    () -> Bolt12Offer.decode(Bolt12Text.bare(new String(bytes, StandardCharsets.UTF_8))),
                    () -> InvoiceRequest.of(Bolt12Offer.read(TlvCodec.anyRecords(any)), InvoiceExchangeTest.AS_OFFERED,
                            Rules.BITCOIN, key(1), Long.MAX_VALUE / 1_000_000),
                    () -> InvoiceRequest.decode(any).amountMsat(Rules.BITCOIN, 0),
                    () -> Bolt12Invoice.decode(Bolt12Text.encode("lni", TlvCodec.anyRecords(any)))
                            .payable(InvoiceNetwork.MAINNET));
            assertThat(readers.stream().map(Assertions::catchThrowable).filter(Objects::nonNull))
                    .allMatch(MalformedMessage.class::isInstance);
            assertThat(InvoiceError.decode(any)).matches("[^\\p{Cc}\\p{Cf}]{0,500}");
        }
    }
}
