package lnhub.node.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.crypto.DeterministicKey;
import org.bitcoinj.crypto.HDKeyDerivation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The words are what a real lnd (90ea05d) answered to GenSeed for the entropy 1, without and with a passphrase. */
@Tag("ci")
class TypedLndSeedTest {
    private static final String PLAIN = "able cargo review twelve avocado chair cancel embrace this brown"
            + " sweet album bird car outdoor blame exhibit swallow target primary roof umbrella grass february";
    private static final String LOCKED = "ability bamboo corn baby position film control cover acoustic shoulder"
            + " guess current inch begin volcano dance almost reunion thank boat quantum fiber verify subway";
    private static final String PASSPHRASE = " p\u00e4ssphrase 2 ";
    private static final byte[] ENTROPY = ByteBuffer.allocate(16).putInt(12, 1).array();
    private static final LndRootKey ROOT = LndRootKey.fromEntropy(Bytes.wrap(ENTROPY));
    private static final DeterministicKey BIP32_ROOT = HDKeyDerivation.createMasterPrivateKey(ENTROPY);
    private static final String TPRV = BIP32_ROOT.serializePrivB58(BitcoinNetwork.TESTNET);
    private static final String WARNING = "!!!YOU MUST WRITE DOWN THIS SEED TO BE ABLE TO RESTORE THE WALLET!!!\n";

    private static LndRootKey read(String text, Optional<Path> passphraseFile) throws IOException {
        return TypedLndSeed.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), passphraseFile);
    }

    /** As "lncli create" prints them. */
    private static String block(String line) {
        String[] words = line.split(" ");
        return IntStream.range(0, 24).mapToObj(i -> "%2d. %-8s%s".formatted(i + 1, words[i], i % 4 == 3 ? "\n" : "  "))
                .collect(Collectors.joining("", "---------------BEGIN LND CIPHER SEED---------------\n",
                        "---------------END LND CIPHER SEED-----------------\n"));
    }

    private static String printed(String line) {
        return WARNING + "\n" + block(line) + "\n" + WARNING + "\nlnd successfully initialized!\n";
    }

    private static String jsonArray(String line) {
        return "[\n  \"" + line.replace(" ", "\",\n  \"") + "\"\n]";
    }

    private static String changed(Consumer<List<String>> slip) {
        List<String> words = new ArrayList<>(List.of(PLAIN.split(" ")));
        slip.accept(words);
        return String.join(" ", words);
    }

    static Stream<String> readable() {
        return Stream.of(PLAIN, "\uFEFF" + PLAIN.toUpperCase(Locale.ROOT) + "\r\n\r\n", printed(PLAIN),
                "Seed: " + PLAIN.replaceAll("(\\w{4})\\w+", "$1"), LOCKED + "\r\n" + PASSPHRASE + "\r\n",
                LOCKED.replace(' ', '\n') + "\n" + PASSPHRASE, printed(LOCKED) + PASSPHRASE + "\n", TPRV,
                jsonArray(PLAIN), jsonArray(LOCKED) + "\n" + PASSPHRASE, "```\n" + PLAIN + "\n```\n",
                "{\n\"cipher_seed_mnemonic\": " + jsonArray(PLAIN) + ",\n\"enciphered_seed\": \"AEUt3w==\"\n}\n",
                "\nYour BIP32 HD root key is: " + BIP32_ROOT.serializePrivB58(BitcoinNetwork.MAINNET) + "\n");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("readable")
    void theRootKeyIsRead(String text) throws IOException {
        assertThat(read(text, Optional.empty())).isEqualTo(ROOT);
    }

    @Test
    void aPassphraseFileWinsOverTheNextLine(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("passphrase"), PASSPHRASE + "\n");

        assertThat(read(LOCKED + "\nKeep this paper safe", Optional.of(file))).isEqualTo(ROOT);
    }

    static Stream<String> typed() {
        return Stream.of(PLAIN + "\n\n", LOCKED + "\n" + PASSPHRASE, block(LOCKED) + PASSPHRASE, TPRV,
                jsonArray(LOCKED) + "\n" + PASSPHRASE);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("typed")
    void aTerminalIsAskedForNoMoreThanIsNeeded(String text) throws IOException {
        Iterator<String> lines = text.lines().iterator();

        assertThat(TypedLndSeed.ask(_ -> Optional.of(lines.next()), Optional.empty())).isEqualTo(ROOT);
        assertThat(lines).isExhausted();
    }

    static Stream<Arguments> refused() {
        List<String> bip39 = NodeSeed.of(Bytes.wrap(Hashes.sha256(ENTROPY).unsafeArray())).toMnemonic();
        return Stream.of(Arguments.of("", "24 words, got 0"), Arguments.of(changed(List::removeLast), "got 23"),
                Arguments.of(changed(words -> words.set(6, "zzzz")), "word 7 is not in the word list"),
                Arguments.of(changed(words -> words.set(0, "zoo")), "word 1 is wrong"),
                Arguments.of(block(changed(words -> words.set(23, "zoo"))) + PASSPHRASE, "word 24 is wrong"),
                Arguments.of(changed(words -> Collections.swap(words, 4, 5)), "words 5 and 6 are swapped"),
                Arguments.of(changed(words -> Collections.rotate(words, 4)), "the order is wrong, or several"),
                Arguments.of(String.join(" ", bip39), "BIP 39 mnemonic, like the hub's own"),
                Arguments.of(LOCKED, "none was given"),
                Arguments.of(LOCKED + "\n" + PASSPHRASE.strip(), "passphrase is wrong"),
                Arguments.of(jsonArray(LOCKED), "none was given"),
                Arguments.of(PLAIN + "\nKeep this paper safe", "they have no passphrase"),
                Arguments.of(TPRV.substring(0, 100), "mistyped or cut off"),
                Arguments.of(BIP32_ROOT.serializePubB58(BitcoinNetwork.MAINNET), "begins with xprv or tprv"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("refused")
    void aMistakeIsRefusedWithItsCause(String text, String cause) {
        assertThatThrownBy(() -> read(text, Optional.empty())).isInstanceOf(IOException.class)
                .hasMessageContaining(cause).hasMessageNotContainingAny("zzzz", "zoo", PASSPHRASE.strip(), "tprv8");
    }
}
