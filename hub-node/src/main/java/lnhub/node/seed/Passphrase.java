package lnhub.node.seed;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Where the seed's passphrase comes from: a file, else a systemd credential, else the terminal. */
public final class Passphrase {
    private static final String CREDENTIAL = "seed-passphrase";
    private static final int MAX_BYTES = 4_096;
    private static final char UNDECODED = '\uFFFD';

    private final Optional<Path> file;
    private final Supplier<Optional<Terminal>> terminal;
    /** A file may be a pipe, and a person is asked once. */
    private Optional<String> known = Optional.empty();

    /** @param credentials the folder in which systemd hands a service its credentials */
    public Passphrase(Optional<Path> file, Optional<Path> credentials, Supplier<Optional<Terminal>> terminal) {
        this.file = file.or(() -> credentials.map(folder -> folder.resolve(CREDENTIAL)).filter(Files::exists));
        this.terminal = terminal;
    }

    /** With the credentials and the terminal of this process. */
    public static Passphrase of(Optional<Path> file) {
        return of(file, Terminal::ofProcess);
    }

    /** With the credentials of this process. */
    public static Passphrase of(Optional<Path> file, Supplier<Optional<Terminal>> terminal) {
        return new Passphrase(file, Optional.ofNullable(System.getenv("CREDENTIALS_DIRECTORY")).map(Path::of),
                terminal);
    }

    /** Whether a file or a credential is there for it. */
    public boolean isGiven() {
        return file.isPresent();
    }

    /** @param seed what it is to open */
    String toUnlock(String seed) throws IOException {
        if (stored().isEmpty()) {
            known = Optional.of(typed(terminal.get().orElseThrow(() -> new IOException(seed + " is encrypted, and"
                    + " there is no terminal to ask for its passphrase: name a file with it (hub.seed.passphrase-file,"
                    + " or --passphrase-file for hub init), or pass the systemd credential " + CREDENTIAL)),
                    "Passphrase of " + seed + ": "));
        }
        return known.orElseThrow();
    }

    /** A new one, which a person types twice. @return empty when none is given, and nobody types one */
    public Optional<String> toEncrypt() throws IOException {
        Optional<Terminal> person = stored().isPresent() ? Optional.empty() : terminal.get();
        if (person.isEmpty()) {
            return known;
        }
        String first = typed(person.get(), "Passphrase to encrypt the seed with (empty for none): ");
        if (!first.isEmpty() && !first.equals(typed(person.get(), "Once more: "))) {
            throw new IOException("the two passphrases differ; nothing was changed");
        }
        return Optional.of(first).filter(text -> !text.isEmpty());
    }

    private Optional<String> stored() throws IOException {
        if (known.isEmpty() && file.isPresent()) {
            known = Optional.of(read(file.get()));
        }
        return known;
    }

    static String typed(Terminal person, String question) throws IOException {
        String line = person.ask(question).orElseThrow(() -> new IOException("no passphrase was entered"));
        // All letters that the terminal's charset lacks would be the same one.
        if (line.indexOf(UNDECODED) >= 0) {
            throw new IOException("the passphrase has letters that this terminal's locale lacks: set LANG=C.UTF-8");
        }
        return line;
    }

    /** Without what editors put around a line. */
    static String read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES + 1);
        } catch (IOException unreadable) {
            throw new IOException("the passphrase file " + file + " is missing or cannot be read", unreadable);
        }
        String source = "the passphrase file " + file;
        if (bytes.length > MAX_BYTES) {
            throw new IOException(source + " is longer than " + MAX_BYTES + " bytes");
        }
        String text = SeedText.decode(source, bytes).replaceFirst("[\r\n]+\\z", "");
        if (text.isEmpty()) {
            throw new IOException(source + " is empty");
        }
        if (text.lines().count() > 1) {
            throw new IOException(source + " must hold one line of UTF-8");
        }
        return text;
    }
}
