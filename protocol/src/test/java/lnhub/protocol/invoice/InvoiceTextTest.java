package lnhub.protocol.invoice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people paste in place of an invoice, and the addresses that one may name. */
class InvoiceTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"lnbcrt1abc ", "lnbcrt1abc\r\n", "\uFEFF\tlnbcrt1abc\u00A0", "lightning:lnbcrt1abc",
        "lnbcrt1\r\n  abc",
        "LIGHTNING:lnbcrt1abc", "lightning://lnbcrt1abc", "bitcoin:bcrt1q?amount=1&lightning=lnbcrt1abc&label=x"})
    void whatSurroundsAnInvoiceIsDropped(String pasted) {
        assertThat(InvoiceText.bare(pasted)).isEqualTo("lnbcrt1abc");
        assertThat(InvoiceText.otherKind(InvoiceText.bare(pasted))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"lno1pgqq, BOLT 12", "LNR1QQGQ, BOLT 12", "lnurl1dp68, LNURL", "alice@example.org, Lightning address",
        "bitcoin:bc1qw508?amount=1&lno=lno1pgqq, payoffer", "\u20bfalice@example.test, a BIP 353 name",
        "bc1qw508, on-chain", "021111111111111111111111111111111111111111111111111111111111111111@host, node id"})
    void anotherKindIsNamed(String text, String kind) {
        assertThat(InvoiceText.otherKind(text)).get().asString().contains(kind);
    }

    @Test
    void anEmptyBlindedPathIsNamed() {
        byte[] words = new byte[Field.TIMESTAMP_WORDS + 3 + Field.HASH_WORDS + 3];
        words[Field.TIMESTAMP_WORDS] = Field.PAYMENT_HASH;
        System.arraycopy(Words.ofNumber(Field.HASH_WORDS, 2), 0, words, Field.TIMESTAMP_WORDS + 1, 2);
        words[words.length - 3] = Field.BLINDED_PATH;
        String text = InvoiceCodec.sign("lnbcrt", words, PrivateKey.wrap(Hashes.sha256(words).toArray()));
        assertThatThrownBy(() -> InvoiceCodec.decode(text)).hasMessageContaining("blinded paths");
    }

    @ParameterizedTest
    @CsvSource({"0014, '', 0, 20", "0020, '', 0, 32", "5120, '', 1, 32", "76a914, 88ac, 17, 20", "a914, 87, 18, 20"})
    void eachKindOfAddressCanBeTheFallback(String before, String after, int version, int bytes) {
        assertThat(FallbackAddress.ofScript(Bytes.fromHex(before + "ab".repeat(bytes) + after)))
                .isEqualTo(new FallbackAddress(version, Bytes.fromHex("ab".repeat(bytes))));
    }
}
