package lnhub.protocol.psbt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The test vectors of BIP 174, and what a wallet adds to a template. */
class PsbtTest {
    private static final Bytes SCRIPT = Bytes.fromHex("0014" + "11".repeat(20));

    private static JsonNode read(String file) {
        try (InputStream in = PsbtTest.class.getResourceAsStream("/bip174/" + file)) {
            return new ObjectMapper().readTree(in);
        } catch (IOException e) {
            throw new IllegalStateException("cannot read " + file, e);
        }
    }

    private static Stream<Arguments> cases(String file) {
        return StreamSupport.stream(read(file).spliterator(), false).map(one ->
                Arguments.of(one.get("title").asText(), Bytes.fromHex(one.get("psbt").asText())));
    }

    static Stream<Arguments> valid() {
        return cases("valid.json");
    }

    static Stream<Arguments> invalid() {
        return cases("invalid.json");
    }

    static Stream<Arguments> unsignable() {
        return cases("unsignable.json");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("valid")
    void whatIsValidIsWrittenAsItWasRead(String title, Bytes raw) {
        assertThat(Psbt.parse(raw).encode()).isEqualTo(raw);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("invalid")
    void whatIsInvalidIsRefused(String title, Bytes raw) {
        assertThatThrownBy(() -> Psbt.parse(raw)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unsignable")
    void whatDoesNotFitItsOutputIsNotSigned(String title, Bytes raw) {
        Psbt psbt = Psbt.parse(raw);
        assertThat(IntStream.range(0, psbt.transaction().inputs().size()).mapToObj(psbt::objection))
                .anyMatch(objection -> objection.isPresent());
    }

    @Test
    void signaturesBecomeATransaction() {
        JsonNode example = read("finaliser.json");
        Psbt done = Psbt.parse(Bytes.fromHex(example.get("combined").asText())).finalised();
        assertThat(done.encode()).isEqualTo(Bytes.fromHex(example.get("finalised").asText()));
        assertThat(done.extract()).isEqualTo(Bytes.fromHex(example.get("extracted").asText()));
    }

    @Test
    void aTemplateIsCompletedStepByStep() {
        PublicKey key = PrivateKey.wrap(Hashes.sha256(new byte[] {7}).toArray()).publicKey();
        Bytes ours = SpentScript.p2wpkh(Bytes.copyOf(key.toArray()));
        OutPoint coin = new OutPoint(Hashes.sha256(new byte[] {1}), 3);
        Psbt funded = Psbt.of(new UnsignedTransaction(2, List.of(), List.of(new TransactionOutput(1_000, SCRIPT)), 0))
                .paying(new TransactionOutput(500, ours)).paying(1, 600)
                .spending(coin, -3, new TransactionOutput(2_000, ours));
        assertThat(Psbt.parse(funded.encode())).isEqualTo(funded);
        assertThat(funded.spent(0)).hasValue(new TransactionOutput(2_000, ours));
        assertThat(funded.objection(0)).isEmpty();
        assertThat(funded.transaction().outputSat()).isEqualTo(1_600);
        assertThat(funded.finalised()).isEqualTo(funded);
        assertThatThrownBy(funded::extract).hasMessageContaining("input 0 is not signed");
        Bytes signature = Bytes.fromHex("30".repeat(70) + "01");
        Bytes bare = funded.toSign(List.of(0));
        assertThat(ChainTransaction.parse(bare).inputs()).allMatch(input -> input.witness().isEmpty());
        assertThat(ChainTransaction.parse(funded.toSign(List.of())).inputs().getFirst().witness())
                .containsExactly(Bytes.EMPTY);
        String witness = "02" + "47" + signature.toHex() + "21" + key.toHex();
        Psbt signed = funded.withSignatures(List.of(0), Bytes.fromHex("020000000001"
                + bare.toHex().substring(8, bare.length() * 2 - 8) + witness + "00000000")).finalised();
        ChainTransaction transaction = ChainTransaction.parse(signed.extract());
        assertThat(transaction.txid()).isEqualTo(funded.transaction().txid());
        assertThat(transaction.inputs()).containsExactly(new ChainTransaction.Input(coin, -3,
                List.of(signature, Bytes.copyOf(key.toArray()))));
        assertThat(transaction.outputs()).containsExactly(new TransactionOutput(1_000, SCRIPT),
                new TransactionOutput(600, ours));
    }

    /** Else sums of amounts could run over. */
    @Test
    void nobodyCanPayMoreThanThereIs() {
        TransactionOutput all = new TransactionOutput(2_100_000_000_000_000L, SCRIPT);
        assertThatThrownBy(() -> new UnsignedTransaction(2, List.of(), List.of(all, all), 0))
                .hasMessageContaining("more than all bitcoin");
    }
}
