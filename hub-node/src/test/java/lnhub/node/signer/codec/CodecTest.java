package lnhub.node.signer.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.node.signer.wire.Call;
import lnhub.node.signer.wire.OperatorCall;
import lnhub.node.signer.wire.OperatorReply;
import lnhub.node.signer.wire.Reply;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything that the signer sends or stores comes back equal, and any other bytes are an error. */
public class CodecTest {
    public record Numbers(long big, int small, List<Long> list, Set<Integer> set, Optional<String> text) {
    }

    public record Nested(List<Nested> children) {
    }

    public record Open(Object anything) {
    }

    public record Keyed(PublicKey key, Rule rule, List<Call.GetStatus> empty, Optional<OutPoint> outPoint) {
    }

    @ParameterizedTest
    @ValueSource(classes = {SignerRequest.class, WalletRequest.class, SignerAnswer.class, Row.class, Call.class,
        Reply.class, OperatorCall.class, OperatorReply.class})
    <T> void everyCaseComesBackEqual(Class<T> root) {
        Codec<T> codec = new Codec<>(root);

        assertThat(Samples.of(root)).isNotEmpty()
                .allSatisfy(sample -> assertThat(codec.decode(codec.encode(sample))).isEqualTo(sample));
    }

    @Test
    void extremeAndEmptyValuesComeBackEqual() {
        Codec<Numbers> codec = new Codec<>(Numbers.class);

        assertThat(List.of(new Numbers(Long.MIN_VALUE, Integer.MIN_VALUE, List.of(), Set.of(), Optional.empty()),
                new Numbers(Long.MAX_VALUE, -1, Collections.nCopies(1_000, -1L), Set.of(1, 2), Optional.of("größe"))))
                .allSatisfy(sample -> assertThat(codec.decode(codec.encode(sample))).isEqualTo(sample));
    }

    @Test
    void aRequestThatIsCutOrExtendedIsMalformed() {
        Codec<SignerRequest> codec = new Codec<>(SignerRequest.class);
        for (SignerRequest request : Samples.of(SignerRequest.class)) {
            byte[] whole = codec.encode(request);
            IntStream.rangeClosed(0, whole.length + 1).filter(length -> length != whole.length).forEach(length ->
                    assertThat(catchThrowable(() -> codec.decode(Arrays.copyOf(whole, length))))
                            .isInstanceOf(IllegalArgumentException.class));
        }
    }

    @Test
    void aChangedByteGivesAnotherRequestOrAnError() {
        Codec<SignerRequest> codec = new Codec<>(SignerRequest.class);
        for (SignerRequest request : Samples.of(SignerRequest.class)) {
            byte[] whole = codec.encode(request);
            for (int i = 0; i < whole.length; i++) {
                byte[] changed = whole.clone();
                changed[i] = (byte) 0xff;
                Optional.ofNullable(catchThrowable(() -> codec.decode(changed))).ifPresent(thrown -> assertThat(thrown)
                        .isInstanceOf(IllegalArgumentException.class).hasMessageStartingWith("malformed"));
            }
        }
    }

    /** KEY and RULE stand for valid ones. */
    @ParameterizedTest
    @CsvSource({
        "ffffffff07, ended unexpectedly",
        "ffffffff0f, negative size",
        "020202, not a compressed public key",
        "KEY 00000000, unknown kind of Rule",
        "KEY RULE ffffffff07 00, 2147483647 elements do not fit into 1 bytes",
        "KEY RULE ffffffff0f 00, -1 elements",
        "KEY RULE 00 01 0100 00, 32 bytes",
        "KEY RULE 00 00 00, 1 bytes are left over"})
    void badBytesAreNamed(String hex, String error) {
        byte[] bytes = HexFormat.of().parseHex(hex.replace("KEY", "21" + "02".repeat(33)).replace(" ", "")
                .replace("RULE", HexFormat.of().formatHex(new Codec<>(Rule.class).encode(Rule.COVER))));

        assertThatThrownBy(() -> new Codec<>(Keyed.class).decode(bytes)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(error);
    }

    @Test
    void aRecordsConstructorChecksWhatIsDecoded() {
        byte[] bytes = new Codec<>(RevokedHtlc.class).encode(new RevokedHtlc(Bytes.wrap(new byte[20]), 1, true, 5, 6));
        bytes[bytes.length - 1] = 0;

        assertThatThrownBy(() -> new Codec<>(RevokedHtlc.class).decode(bytes))
                .hasMessage("malformed RevokedHtlc: in commitments 5 to 0");
    }

    @Test
    void aTypeWithoutABoundedFormHasNoCodec() {
        assertThatThrownBy(() -> new Codec<>(Nested.class)).hasMessageEndingWith("Nested contains itself");
        assertThatThrownBy(() -> new Codec<>(Open.class)).hasMessage("java.lang.Object has no binary form");
    }
}
