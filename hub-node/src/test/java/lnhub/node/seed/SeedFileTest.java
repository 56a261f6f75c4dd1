package lnhub.node.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The seed's file, plain and encrypted, and where its passphrase comes from. */
@Tag("ci")
class SeedFileTest {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String SECRET = "gr\u00fcn " + UUID.randomUUID() + " ";
    private static final SeedFile PLAIN = SeedFile.generate(RANDOM);
    private static String encrypted;

    @TempDir
    private Path folder;

    @BeforeAll
    static void encrypt(@TempDir Path folder) throws IOException {
        PLAIN.encrypted(SECRET, RANDOM).write(folder.resolve("seed.txt"));
        encrypted = Files.readString(folder.resolve("seed.txt"));
    }

    private static Passphrase typing(String... lines) {
        Iterator<String> next = List.of(lines).iterator();
        return new Passphrase(Optional.empty(), Optional.empty(),
                () -> Optional.of(_ -> next.hasNext() ? Optional.of(next.next()) : Optional.empty()));
    }

    private Passphrase file(byte[] content) throws IOException {
        return new Passphrase(Optional.of(Files.write(folder.resolve("passphrase"), content)), Optional.empty(),
                Optional::empty);
    }

    private static List<String> words() throws IOException {
        return PLAIN.open(typing()).toMnemonic();
    }

    private static List<String> open(String text, Passphrase passphrase) throws IOException {
        return SeedFile.parse("seed.txt", text).open(passphrase).toMnemonic();
    }

    /** Releases without encryption take the lines that begin with no digit for the words, and the last for the date. */
    @Test
    void theEncryptedFileHasItsDateAndWhatNoReleaseTakesForAMnemonic() {
        assertThat(encrypted).matches("encrypted-v1:[A-Za-z0-9+/=]{332}\n" + PLAIN.made().orElseThrow() + "\n");
    }

    /** Made by OpenSSL's Argon2id and ChaCha20-Poly1305, from BIP 39's first vector and a salt of zeros. */
    @Test
    void theFormatStaysReadable() throws IOException {
        String line = "encrypted-v1:AAAAAAAAAAAAAAAAAAAAAIt53Qkm1Z801bBrbul9KVz8y4b20htWDaK8xjkpFiA5TabIuUJ5hL1pY"
                + "W/AmWffuHwUA4IWsmFP9Kqo7vvwaQ6XnE3snrm6Nbad+BZepvQGPqzGb0ejTK7ew0rD0OZu1CwLqNxh1TaCW36dyNb"
                + "3TYfKTmoU5Il2k3nlIgKqXFip7+b9s9JvscAql1svLNGJlLlVjufdrO5qEWuhXLXogg1DOjXPdAYt6KtyUkx0Wntnq"
                + "/zpviQz1jp/oaGr1Vg0li5QMxfPCzgtV5sWsR6YeFCe7KRGZ9Bqa3xutZ+dwQiatLiMDMt7SXs=";

        assertThat(String.join(" ", open(line, typing("TREZOR")))).isEqualTo("abandon ".repeat(11) + "about");
    }

    static Stream<String> asEditorsSaveIt() {
        return Stream.of(SECRET, SECRET + "\n", "\uFEFF" + SECRET + "\r\n\r\n",
                Normalizer.normalize(SECRET, Normalizer.Form.NFD));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("asEditorsSaveIt")
    void aFileOpensIt(String saved) throws IOException {
        assertThat(open(encrypted, file(saved.getBytes(StandardCharsets.UTF_8)))).isEqualTo(words());
    }

    @Test
    void aCredentialOpensItAndWithoutOneTheTerminalIsAsked() throws IOException {
        assertThat(open(encrypted, new Passphrase(Optional.empty(), Optional.of(folder),
                () -> Optional.of(_ -> Optional.of(SECRET))))).isEqualTo(words());

        Files.writeString(folder.resolve("seed-passphrase"), SECRET);

        assertThat(open(encrypted, new Passphrase(Optional.empty(), Optional.of(folder), Optional::empty)))
                .isEqualTo(words());
    }

    static Stream<Arguments> unusablePassphrases() {
        return Stream.of(Arguments.of("wrong".getBytes(StandardCharsets.UTF_8), "the passphrase does not open"),
                Arguments.of("\n".getBytes(StandardCharsets.UTF_8), "is empty"),
                Arguments.of((SECRET + "\nmore").getBytes(StandardCharsets.UTF_8), "one line of UTF-8"),
                Arguments.of(SECRET.getBytes(StandardCharsets.ISO_8859_1), "not text in UTF-8"),
                Arguments.of(SECRET.getBytes(StandardCharsets.UTF_16), "not text in UTF-8"));
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("unusablePassphrases")
    void aPassphraseThatDoesNotOpenItSaysWhy(byte[] content, String error) {
        assertThatThrownBy(() -> open(encrypted, file(content))).isInstanceOf(IOException.class)
                .hasMessageContaining(error).hasMessageNotContaining(SECRET);
    }

    @Test
    void withoutAnySourceTheErrorNamesThem() {
        assertThatThrownBy(() -> open(encrypted, new Passphrase(Optional.empty(), Optional.empty(), Optional::empty)))
                .hasMessageContainingAll("hub.seed.passphrase-file", "seed-passphrase", "terminal");
    }

    static Stream<Arguments> damagedFiles() {
        String other = encrypted.charAt(100) == 'A' ? "B" : "A";
        return Stream.of(Arguments.of(encrypted.substring(0, 100) + other + encrypted.substring(101), "is damaged"),
                Arguments.of(encrypted.substring(0, 101), "66 of 248 bytes"),
                Arguments.of(encrypted.replace("-v1:", "-v2:"), "a newer release"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("damagedFiles")
    void aDamagedFileIsRefused(String text, String error) {
        assertThatThrownBy(() -> open(text, typing(SECRET))).isInstanceOf(IOException.class)
                .hasMessageContaining(error);
    }

    @Test
    void aNewPassphraseIsTypedTwiceOrNotAtAll() throws IOException {
        assertThat(typing(SECRET, SECRET).toEncrypt()).contains(SECRET);
        assertThat(typing("").toEncrypt()).isEmpty();
        assertThatThrownBy(typing(SECRET, "other")::toEncrypt).hasMessageContaining("differ");
        assertThatThrownBy(typing()::toEncrypt).hasMessageContaining("no passphrase was entered");
        assertThatThrownBy(typing("gr\uFFFDn")::toEncrypt).hasMessageContaining("LANG=C.UTF-8");
    }
}
