package lnhub.protocol.tower;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.MessageCodec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever a tower sends, or a row of the backlog holds, is read or malformed. */
class TowerFuzzTest {
    private static final PublicKey KEY = PrivateKey.wrap(Hashes.sha256(new byte[1]).toArray()).publicKey();
    private static final Bytes HINT = Bytes.fromHex("11".repeat(JusticeBlob.HINT_SIZE));

    static Stream<Arguments> messages() {
        return Stream.of(
                Arguments.of(new TowerMessage.Init(Features.of(0, 2), Bytes32.ZEROES), "0258000105" + "00".repeat(32)),
                Arguments.of(new TowerMessage.Failure(50, Bytes.fromHex("ab")), "0259003201ab"),
                Arguments.of(new TowerMessage.CreateSession(6, 1_024, 2_500),
                        "025a00060400" + "00".repeat(8) + "00000000000009c4"),
                Arguments.of(new TowerMessage.CreateSessionReply(60, 7, Bytes.EMPTY), "025b003c000700"),
                Arguments.of(new TowerMessage.StateUpdate(2, 1, true, new JusticeBlob(HINT, Bytes.wrap(new byte[314]))),
                        "025c0002000101" + HINT.toHex() + "fd3a01" + "00".repeat(314)),
                Arguments.of(new TowerMessage.StateUpdateReply(0, 2), "025d00000002"),
                Arguments.of(new TowerMessage.DeleteSession(), "025e"),
                Arguments.of(new TowerMessage.DeleteSessionReply(80), "025f0050"));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void eachMessageHasTheBytesOfLnd(TowerMessage message, String hex) throws MalformedMessage {
        assertThat(HexFormat.of().formatHex(MessageCodec.encode(TowerCodec.encode(message)))).isEqualTo(hex);
        assertThat(TowerCodec.decode(MessageCodec.decode(HexFormat.of().parseHex(hex)))).isEqualTo(message);
    }

    private static Stream<byte[]> withPrefixes(byte[] whole) {
        return IntStream.of(whole.length, whole.length - 1, whole.length / 2).mapToObj(n -> Arrays.copyOf(whole, n));
    }

    static Stream<byte[]> frames() {
        return Stream.concat(messages().map(row -> (String) row.get()[1]), Stream.of("02590032ff", "001200000000"))
                .map(HexFormat.of()::parseHex).flatMap(TowerFuzzTest::withPrefixes);
    }

    @MethodSource("frames")
    @FuzzTest
    void anyBytesAreAMessageOrMalformed(byte[] bytes) throws MalformedMessage {
        TowerMessage message;
        try {
            message = TowerCodec.decode(MessageCodec.decode(bytes == null ? new byte[0] : bytes));
        } catch (MalformedMessage refused) {
            assertThat(refused).hasMessageMatching("(?s).{5,}");
            return;
        }
        assertThat(TowerCodec.decode(TowerCodec.encode(message))).isEqualTo(message);
    }

    static Stream<byte[]> rows() {
        return Stream.of(Optional.<Breach.Output>empty(), Optional.of(new Breach.Output(3, 7_000)))
                .map(ours -> new Breach(Bytes32.ZEROES, Bytes32.ZEROES, KEY, KEY, 144, KEY,
                        new Breach.Output(2, 5_000), ours).encode().toArray()).flatMap(TowerFuzzTest::withPrefixes);
    }

    @MethodSource("rows")
    @FuzzTest
    void anyBytesAreABreachOrMalformed(byte[] bytes) throws MalformedMessage {
        Breach breach;
        try {
            breach = Breach.decode(Bytes.wrap(bytes == null ? new byte[0] : bytes));
        } catch (MalformedMessage refused) {
            assertThat(refused).hasMessageMatching("(?s).{5,}");
            return;
        }
        assertThat(Breach.decode(breach.encode())).isEqualTo(breach);
    }
}
