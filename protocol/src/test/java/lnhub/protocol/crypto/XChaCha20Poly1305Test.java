package lnhub.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

class XChaCha20Poly1305Test {
    /** draft-irtf-cfrg-xchacha, A.3.1. Its MAC covers associated data, which towers do not use. */
    @Test
    void theCiphertextIsThatOfTheDraft() {
        Bytes plaintext = Bytes.wrap("Ladies and Gentlemen of the class of '99".getBytes(StandardCharsets.US_ASCII));
        Bytes sealed = XChaCha20Poly1305.seal(
                Bytes32.fromHex("808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9f"),
                Bytes.fromHex("404142434445464748494a4b4c4d4e4f5051525354555657"), plaintext);

        assertThat(sealed.length()).isEqualTo(plaintext.length() + 16);
        assertThat(sealed.toHex()).startsWith("bd6d179d3e83d43b9576579493c0e939572a1700252bfaccbed2902c21396cbb");
    }
}
