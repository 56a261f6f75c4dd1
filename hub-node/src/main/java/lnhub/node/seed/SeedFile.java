package lnhub.node.seed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import lnhub.ops.access.DataFiles;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;

/**
 * What {@code seed.txt} holds: the mnemonic, in words or {@linkplain SeedCipher encrypted}, and below it perhaps the
 * day on which it was made. No coin is older, so the chain need not be read from before it. The day is never encrypted:
 * the operator may have to change it, and a release without encryption reads such a file as a wrong mnemonic.
 */
public final class SeedFile {
    public static final String NAME = "seed.txt";
    private static final int ENTROPY_BYTES = 32;

    private final String source;
    private final String mnemonic;
    private final Optional<LocalDate> made;

    private SeedFile(String source, String mnemonic, Optional<LocalDate> made) {
        this.source = source;
        this.mnemonic = mnemonic;
        this.made = made;
    }

    /** A new seed, of today. */
    public static SeedFile generate(SecureRandom random) {
        byte[] entropy = new byte[ENTROPY_BYTES];
        random.nextBytes(entropy);
        return of(NodeSeed.of(Bytes.wrap(entropy)), Optional.of(LocalDate.now(ZoneOffset.UTC)));
    }

    /** In plain words. */
    public static SeedFile of(NodeSeed seed, Optional<LocalDate> made) {
        return new SeedFile("the seed", String.join(" ", seed.toMnemonic()), made);
    }

    public static SeedFile read(Path file) throws IOException {
        return parse(file.toString(), SeedText.decode(file.toString(), Files.readAllBytes(file)));
    }

    /** @param source where the text is from, for errors */
    static SeedFile parse(String source, String text) throws IOException {
        List<String> lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        if (lines.isEmpty()) {
            throw new IOException(source + " is empty; it should hold the mnemonic of 24 words");
        }
        String mnemonic = lines.stream().filter(line -> !isDate(line)).collect(Collectors.joining(" "));
        try {
            return new SeedFile(source, mnemonic,
                    Optional.of(lines.getLast()).filter(SeedFile::isDate).map(LocalDate::parse));
        } catch (DateTimeParseException invalid) {
            throw new IOException(source + " ends with a line that is no date like 2026-12-31");
        }
    }

    private static boolean isDate(String line) {
        return Character.isDigit(line.charAt(0));
    }

    public boolean isEncrypted() {
        return SeedCipher.isEncrypted(mnemonic);
    }

    public Optional<LocalDate> made() {
        return made;
    }

    /** @param passphrase asked only if the seed is encrypted */
    public NodeSeed open(Passphrase passphrase) throws IOException {
        return isEncrypted() ? decrypt(passphrase.toUnlock(source)) : seed(mnemonic);
    }

    private NodeSeed decrypt(String passphrase) throws IOException {
        try {
            return seed(SeedCipher.decrypt(mnemonic, passphrase).orElseThrow(() -> new IOException(
                    "the passphrase does not open " + source + ": it is wrong, or the file is damaged")));
        } catch (IllegalArgumentException unreadable) {
            throw new IOException(source + " cannot be opened: " + unreadable.getMessage());
        }
    }

    private NodeSeed seed(String words) throws IOException {
        try {
            return NodeSeed.fromMnemonic(List.of(words.split("\\s+")));
        } catch (IllegalArgumentException invalid) {
            throw new IOException(source + " does not hold a mnemonic of 24 words: " + invalid.getMessage());
        }
    }

    /** The same seed and day, of one in plain words. The text of its file has been decrypted again and compared. */
    public SeedFile encrypted(String passphrase, SecureRandom random) throws IOException {
        List<String> words = seed(mnemonic).toMnemonic();
        SeedFile encrypted = new SeedFile(source, SeedCipher.encrypt(String.join(" ", words), passphrase, random),
                made);
        SeedFile again = parse(source, encrypted.text());
        if (!again.decrypt(passphrase).toMnemonic().equals(words) || !again.made.equals(made)) {
            throw new IOException(source + " was not encrypted: the result did not decrypt to the same seed");
        }
        return encrypted;
    }

    /** For the owner alone. A crash leaves the file as it was, or whole. */
    public void write(Path file) throws IOException {
        DataFiles.write(file, text().getBytes(StandardCharsets.UTF_8), true);
    }

    /** The same for a file that is there: its owner, group and mode stay. */
    public void replace(Path file) throws IOException {
        DataFiles.replace(file, text().getBytes(StandardCharsets.UTF_8));
    }

    private String text() {
        return mnemonic + "\n" + made.map(day -> day + "\n").orElse("");
    }
}
