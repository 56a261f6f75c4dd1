package lnhub.node.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.Terminal;
import picocli.CommandLine.Option;

/** What the commands share that write a seed. */
final class SeedOptions {
    @Option(names = "--data-folder", paramLabel = "FOLDER", defaultValue = "${env:HUB_DATA_FOLDER:-data}",
            description = "the node's data folder (default: what HUB_DATA_FOLDER says, or else data)")
    private Path folder;

    @Option(names = "--passphrase-file", paramLabel = "FILE",
            description = "encrypt the seed with the line in this file, instead of asking at the terminal")
    private Optional<Path> passphraseFile;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    Path folder() {
        return folder;
    }

    Passphrase passphrase(Supplier<Optional<Terminal>> terminal) {
        return Passphrase.of(passphraseFile, terminal);
    }

    /** Not a pipe or standard input, which a start would not find. */
    Optional<Path> lastingPassphraseFile() {
        return passphraseFile.map(Path::toAbsolutePath)
                .filter(file -> Files.isRegularFile(file) && !file.startsWith("/dev/fd") && !file.endsWith("stdin"));
    }
}
