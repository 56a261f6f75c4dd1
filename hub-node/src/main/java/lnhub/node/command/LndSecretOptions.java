package lnhub.node.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import lnhub.node.seed.Terminal;
import lnhub.node.seed.TypedLndSeed;
import lnhub.protocol.crypto.LndRootKey;
import picocli.CommandLine.Option;

/** What the commands share that take lnd's words or root key. These are never an argument, which others could see. */
final class LndSecretOptions {
    @Option(names = "--lnd-passphrase-file", paramLabel = "FILE", description = "the passphrase of lnd's 24 words is"
            + " the line in this file (default: asked at the terminal; on standard input, the line after the words)")
    private Optional<Path> passphraseFile;

    /** @param terminal that of standard input; without one, all of standard input is read */
    LndRootKey read(Optional<Terminal> terminal) throws IOException {
        return terminal.isPresent() ? TypedLndSeed.ask(terminal.get(), passphraseFile)
                : TypedLndSeed.read(System.in, passphraseFile);
    }
}
