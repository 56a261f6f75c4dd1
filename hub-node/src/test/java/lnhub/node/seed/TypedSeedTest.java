package lnhub.node.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Words as people enter them. */
class TypedSeedTest {
    private static final Passphrase NONE = new Passphrase(Optional.empty(), Optional.empty(), Optional::empty);
    private static final List<String> WORDS =
            NodeSeed.of(Bytes.wrap(new SecureRandom().generateSeed(32))).toMnemonic();
    private static final String LINE = String.join(" ", WORDS);
    private static final LocalDate DAY = LocalDate.of(2026, 3, 1);

    private static String numbered(IntStream order, String format) {
        return order.mapToObj(i -> format.formatted(i + 1, WORDS.get(i))).collect(Collectors.joining());
    }

    static Stream<String> readable() {
        return Stream.of(LINE, "\uFEFF" + LINE + "\r\n", LINE.toUpperCase(Locale.ROOT), String.join(", ", WORDS),
                String.join("\n", WORDS), String.join("\u00a0", WORDS), numbered(IntStream.range(0, 24), "%4d. %s"),
                numbered(IntStream.range(0, 24).map(i -> i / 2 + i % 2 * 12), "%d) %s\t"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("readable")
    void theWordsAndTheirDateAreRead(String text) throws IOException {
        assertThat(TypedSeed.parse(text, Optional.empty(), NONE).made()).isEmpty();

        SeedFile dated = TypedSeed.parse(text + "\n" + DAY, Optional.empty(), NONE);

        assertThat(dated.open(NONE).toMnemonic()).isEqualTo(WORDS);
        assertThat(dated.made()).contains(DAY);
    }

    static Stream<Arguments> refused() {
        return Stream.of(Arguments.of("", "got 0"), Arguments.of(LINE + " zoo", "got 25"),
                Arguments.of(LINE.replaceFirst(" [a-z]+", " zzzz"), "word 2 is not in"),
                Arguments.of("abandon ".repeat(24), "checksum"), Arguments.of(LINE + " 2026-13-01", "no date"),
                Arguments.of(LINE + " 2999-01-01", "in the future"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refused")
    void whatIsNoSeedIsRefusedWithItsCause(String text, String cause) {
        assertThatThrownBy(() -> TypedSeed.parse(text, Optional.empty(), NONE)).isInstanceOf(IOException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aTerminalIsAskedUntilAllWordsAreThere() throws IOException {
        Iterator<String> lines = List.of(String.join(" ", WORDS.subList(0, 12)),
                String.join(" ", WORDS.subList(12, 24))).iterator();

        String text = TypedSeed.ask(_ -> Optional.of(lines.next()));

        assertThat(TypedSeed.parse(text, Optional.empty(), NONE).open(NONE).toMnemonic()).isEqualTo(WORDS);
    }

    @Test
    void aFileSavedAsUtf16IsRead() throws IOException {
        assertThat(TypedSeed.read(new ByteArrayInputStream(("\uFEFF" + LINE).getBytes(StandardCharsets.UTF_16LE))))
                .isEqualTo(LINE);
    }
}
