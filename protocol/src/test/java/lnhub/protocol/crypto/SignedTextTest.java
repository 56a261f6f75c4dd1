package lnhub.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignedTextTest {
    private static Bytes text(String text) {
        return Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Signatures that nodes of lnd's have made, collected by the tests of Core Lightning. */
    @ParameterizedTest
    @CsvSource({
        "is this compatible?,"
            + "rbgfioj114mh48d8egqx8o9qxqw4fmhe8jbeeabdioxnjk8z3t1ma1hu1fiswpakgucwwzwo6ofycffbsqusqdimugbh41n1g698hr9t"
            + ",02b80cabdf82638aac86948e4c06e82064f547768dcef977677b9ea931ea75bab5",
        "hi,rnrphcjswusbacjnmmmrynh9pqip7sy5cx695h6mfu64iac6qmcmsd8xnsyczwmpqp9shqkth3h4jmkgyqu5z47jfn1q7gpxtaqpx4xg,"
            + "02de60d194e1ca5947b59fe8e2efd6aadeabfb67f2e89e13ae1a799c1e08e4a43b"})
    void findsTheSignerOfWhatLndHasSigned(String text, String signature, String signer) {
        assertThat(SignedText.signer(text(text), signature)).contains(PublicKey.fromHex(signer));
        assertThat(SignedText.signer(text(text + "!"), signature))
                .isNotEqualTo(Optional.of(PublicKey.fromHex(signer)));
    }

    @Test
    void whatItSignsItFindsAgain() {
        for (int n = 1; n <= 20; n++) {
            byte[] secret = new byte[32];
            Arrays.fill(secret, (byte) n);
            PrivateKey key = PrivateKey.wrap(secret);
            String signature = SignedText.sign(text("text " + n), false, key);
            assertThat(SignedText.signer(text("text " + n), signature)).contains(key.publicKey());
        }
    }

    @Test
    void saysWhatIsWrongWithASignature() {
        assertThatThrownBy(() -> SignedText.signer(text("hi"), "ybn")).hasMessageContaining("104 characters, got 3");
        assertThatThrownBy(() -> SignedText.signer(text("hi"), "0".repeat(104))).hasMessageContaining("only the");
        assertThat(SignedText.signer(text("hi"), "y".repeat(104))).isEmpty();
    }
}
