package lnhub.node.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.crypto.MnemonicCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    private static String line(int from, int to) {
        return String.join(" ", WORDS.subList(from, to));
    }

    private static String columns(String row) {
        return IntStream.range(0, 12).mapToObj(i -> row.formatted(i + 1, WORDS.get(i), i + 13, WORDS.get(i + 12)))
                .collect(Collectors.joining());
    }

    /** Of the form of lnd's: version 0, 28 bytes and their CRC-32C. The first for which BIP 39 agrees, or does not. */
    private static String aezeed(boolean validInBip39) {
        for (int counter = 0;; counter++) {
            ByteBuffer bytes = ByteBuffer.allocate(33).putInt(1, counter);
            CRC32C checksum = new CRC32C();
            checksum.update(bytes.array(), 0, 29);
            BigInteger bits = new BigInteger(1, bytes.putInt(29, (int) checksum.getValue()).array());
            List<String> words = IntStream.range(0, 24).map(i -> bits.shiftRight(11 * (23 - i)).intValue() & 0x7ff)
                    .mapToObj(MnemonicCode.INSTANCE.getWordList()::get).toList();
            if (words.equals(MnemonicCode.INSTANCE.toMnemonic(Arrays.copyOf(bytes.array(), 32))) == validInBip39) {
                return String.join(" ", words);
            }
        }
    }

    static Stream<String> readable() {
        return Stream.of(LINE, "\uFEFF" + LINE + "\r\n", LINE.toUpperCase(Locale.ROOT), String.join(", ", WORDS),
                String.join("\n", WORDS), String.join("\u00a0", WORDS), numbered(IntStream.range(0, 24), "%4d. %s"),
                numbered(IntStream.range(0, 24).map(i -> i / 2 + i % 2 * 12), "%d) %s\t"),
                "Seed: " + LINE, "Seed phrase (24 words):" + LINE, "mnemonic = \"" + LINE + "\"",
                "Seed phrase\n\n" + LINE + "\nKeep this paper safe", LINE + "\nwritten on 1 March 2026",
                "Words 1-12: " + line(0, 12) + "\n\nWords 13-24: " + line(12, 24), columns("%d - %s  %d - %s\n"),
                columns("| %d | %s | %d | %s |\n"), "No.;Word;No.;Word\n" + columns("%d;%s;%d;%s\r\n"),
                columns("%d.0,%s,%d.0,%s\n"), columns("%02d: %s %02d: %s\n"),
                numbered(IntStream.range(0, 24), "Word %d: %s\n"),
                LINE.replaceAll("(\\w{4})\\w+", "$1"), columns("%d \u2013 %.4S\t%d \u2013 %.4S\n"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("readable")
    void theWordsAndTheirDateAreRead(String text) throws IOException {
        assertThat(TypedSeed.parse(text, Optional.empty(), NONE).made()).isEmpty();

        SeedFile dated = TypedSeed.parse(text + "\n" + DAY, Optional.empty(), NONE);

        assertThat(dated.open(NONE).toMnemonic()).isEqualTo(WORDS);
        assertThat(dated.made()).contains(DAY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\nDate: 2026-03-01", "\nCreated on 2026/3/1 at home", " Date: 2026.03.01",
        "\n2026-03-01 12:30:00", "\ncopied 2026-09-09\nmade 2026-03-01"})
    void aDateIsFoundInARemark(String remark) throws IOException {
        SeedFile seed = TypedSeed.parse("Seed: " + LINE + remark, Optional.empty(), NONE);

        assertThat(seed.open(NONE).toMnemonic()).isEqualTo(WORDS);
        assertThat(seed.made()).contains(DAY);
    }

    static Stream<Arguments> refused() {
        return Stream.of(Arguments.of("", "got 0"), Arguments.of(LINE + " zoo", "got 25"),
                Arguments.of(LINE.replaceFirst(" [a-z]+", " zzzz"), "word 2 is not in"),
                Arguments.of("My backup\n" + LINE.replaceFirst(" [a-z]+", " aba"), "word 2 is not in"),
                Arguments.of(LINE + "\n" + "abandon ".repeat(23) + "art", "more than one"),
                Arguments.of("abandon ".repeat(24), "may be a seed of lnd (aezeed)"),
                Arguments.of("---BEGIN LND CIPHER SEED---\n" + aezeed(false), "are a seed of lnd (aezeed)"),
                Arguments.of(aezeed(true), "are a seed of lnd (aezeed), which is for \"hub import-lnd\""),
                Arguments.of("zoo ".repeat(24), "checksum"), Arguments.of(LINE + " 2026-13-01", "no date"),
                Arguments.of(LINE + " 2999-01-01", "in the future"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refused")
    void whatIsNoSeedIsRefusedWithItsCause(String text, String cause) {
        assertThatThrownBy(() -> TypedSeed.parse(text, Optional.empty(), NONE)).isInstanceOf(IOException.class)
                .hasMessageContaining(cause)
                .matches(refusal -> refusal.getMessage().contains("aezeed") == cause.contains("aezeed"));
    }

    @Test
    void aTerminalIsAskedUntilAllWordsAreThere() throws IOException {
        Iterator<String> lines = List.of("My seed", line(0, 12), "", line(12, 22), line(22, 24)).iterator();

        String text = TypedSeed.ask(_ -> Optional.of(lines.next()));

        assertThat(TypedSeed.parse(text, Optional.empty(), NONE).open(NONE).toMnemonic()).isEqualTo(WORDS);
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, Seed", "UTF-16LE, Seed", "ISO-8859-1, Schl\u00fcssel"})
    void anotherEncodingThanUtf8IsRefusedByName(String encoding, String label) throws IOException {
        String note = label + ": " + LINE;

        assertThat(TypedSeed.read(new ByteArrayInputStream(("\uFEFF" + note).getBytes(StandardCharsets.UTF_8))))
                .isEqualTo(note);
        assertThatThrownBy(() -> TypedSeed.read(new ByteArrayInputStream(note.getBytes(encoding))))
                .hasMessageContainingAll("not text in UTF-8", "UTF-16", "Latin-1");
    }
}
