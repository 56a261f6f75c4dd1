package lnhub.node.seed;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import lnhub.protocol.crypto.LndRootKey;

/** lnd's secret as people enter it: the 24 words and their passphrase, or a root key. No error repeats any of it. */
public final class TypedLndSeed {
    /** Any extended key, so that an xpub or a mistyped key is refused as that and not as words. */
    private static final Pattern EXTENDED_KEY = Pattern.compile("\\b[a-zA-Z]p(?:rv|ub)\\p{Alnum}{20,}");
    /** What stands around the words: the lines of "lncli create", or the rest of GenSeed's JSON or of a code block. */
    private static final Pattern FRAME = Pattern.compile("\\s*(-+ ?(BEGIN|END) LND CIPHER SEED.*|!!!.* SEED .*"
            + "|lnd successfully initialized!|[\\]})][\\]}),;\\s]*|\"enciphered_seed\".*|```)\\s*");

    private TypedLndSeed() {
    }

    /** Asks for the words or a root key, and then for the words' passphrase unless a file has it. */
    public static LndRootKey ask(Terminal person, Optional<Path> passphraseFile) throws IOException {
        String text = TypedSeed.ask(person, "lnd's 24 words, or its root key (they are not shown): ",
                typed -> extendedKey(typed).isPresent() || TypedSeed.words(typed).isComplete());
        return rootKey(text, passphraseFile, () -> askPassphrase(person));
    }

    /** From a pipe or a file. Unless a file has the passphrase, it is the next line after the words, if any. */
    public static LndRootKey read(InputStream in, Optional<Path> passphraseFile) throws IOException {
        String text = TypedSeed.read(in);
        List<String> lines = text.lines().filter(line -> !line.isEmpty() && !FRAME.matcher(line).matches()).toList();
        for (int end = 1; end < lines.size(); end++) {
            String words = String.join("\n", lines.subList(0, end));
            if (TypedSeed.words(words).hasAezeed()) {
                String next = lines.get(end);
                return rootKey(words, passphraseFile, () -> next);
            }
        }
        return rootKey(String.join("\n", lines), passphraseFile, () -> "");
    }

    private interface Answer {
        String get() throws IOException;
    }

    private static LndRootKey rootKey(String text, Optional<Path> passphraseFile, Answer otherwise) throws IOException {
        try {
            Optional<String> key = extendedKey(text);
            if (key.isPresent()) {
                return LndRootKey.parse(key.get());
            }
            List<String> words = TypedSeed.words(text).aezeed();
            String passphrase = passphraseFile.isPresent() ? Passphrase.read(passphraseFile.get()) : otherwise.get();
            return Aezeed.decipher(words, passphrase).orElseThrow(() -> new IOException("lnd's words are right, but "
                    + whyLocked(words, passphrase)));
        } catch (IllegalArgumentException invalid) {
            throw new IOException("this is not lnd's seed or root key: " + invalid.getMessage());
        }
    }

    private static String whyLocked(List<String> words, String passphrase) {
        if (passphrase.isEmpty()) {
            return "they have a passphrase, and none was given";
        }
        String where = " (on standard input it is the line after the words)";
        return Aezeed.decipher(words, "").isPresent() ? "they have no passphrase, and one was given" + where
                : "their passphrase is wrong" + where + ". It is the one that was chosen with the words, and not the"
                        + " wallet's password";
    }

    private static Optional<String> extendedKey(String text) {
        return EXTENDED_KEY.matcher(text).results().map(MatchResult::group).findFirst();
    }

    /** The END line of pasted words is still unread. */
    private static String askPassphrase(Terminal person) throws IOException {
        String line;
        do {
            line = Passphrase.typed(person, "Their passphrase, not the wallet's password (empty for none): ");
        } while (FRAME.matcher(line).matches());
        return line;
    }
}
