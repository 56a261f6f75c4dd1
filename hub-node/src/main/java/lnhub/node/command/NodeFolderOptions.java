package lnhub.node.command;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.node.DataFolder;
import lnhub.node.config.NodeConfig;
import lnhub.node.init.NewFolders;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.node.seed.Terminal;
import lnhub.protocol.crypto.NodeSeed;
import picocli.CommandLine.Option;

/** What the commands share that work on the folder of a node: its settings and its seed, as a start finds them. */
final class NodeFolderOptions {
    @Option(names = "--data-folder", paramLabel = "FOLDER", description = "the node's data folder (default: that of"
            + " --config, or what HUB_DATA_FOLDER says, or else data)")
    private Optional<Path> named;

    @Option(names = "--config", paramLabel = "FILE",
            description = "the node's settings (default: node.conf in the data folder, if it is there)")
    private Optional<Path> file;

    @Option(names = "--passphrase-file", paramLabel = "FILE",
            description = "the passphrase of the hub's seed is the line in this file (default: as at a start)")
    private Optional<Path> passphraseFile;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    /** Each is read once: a file may be a pipe, and a person is asked once. */
    private Config raw;
    private NodeSeed seed;

    /** @throws IllegalArgumentException when the settings cannot be read */
    Config raw() {
        if (raw == null) {
            raw = settingsFile().map(NodeConfig::read).orElseGet(() -> NodeConfig.defaults(namedFolder()));
        }
        return raw;
    }

    /** @throws IllegalArgumentException when the settings are wrong, or are those of another folder */
    NodeConfig config() {
        NodeConfig config = NodeConfig.of(raw());
        if ((named.isPresent() || file.isEmpty()) && !isSame(namedFolder(), config.dataFolder())) {
            throw new IllegalArgumentException("hub.data-folder in " + settingsFile().orElseThrow() + " is "
                    + config.dataFolder() + ", not " + namedFolder() + ": correct that setting or --data-folder");
        }
        return config;
    }

    Path folder() {
        return settingsFile().isPresent() ? config().dataFolder() : namedFolder();
    }

    /** Never makes one. */
    NodeSeed seed() throws IOException {
        if (seed == null) {
            Path seedFile = folder().resolve(SeedFile.NAME);
            DataFolder.requireNoSigner(folder());
            if (!DataFolder.hasSeed(folder())) {
                throw new IOException(seedFile + " does not exist: say with --data-folder where the node's data are,"
                        + " or make them with \"hub init\"");
            }
            seed = SeedFile.read(seedFile).open(Passphrase.of(passphraseFile(),
                    () -> Terminal.ofProcess().or(Terminal::besideInput)));
        }
        return seed;
    }

    /** The arguments with which "hub init" makes this folder's seed. The settings are read again afterwards. */
    String[] forInit(String network) {
        List<String> arguments = new ArrayList<>(List.of("--data-folder", folder().toString(), "--network", network));
        passphraseFile().ifPresent(path -> arguments.addAll(List.of("--passphrase-file", path.toString())));
        raw = null;
        return arguments.toArray(String[]::new);
    }

    private Optional<Path> passphraseFile() {
        return passphraseFile.or(() -> settingsFile().flatMap(_ -> config().passphraseFile()));
    }

    private Path namedFolder() {
        return named.orElseGet(() -> Path.of(System.getenv().getOrDefault("HUB_DATA_FOLDER", "data")))
                .toAbsolutePath().normalize();
    }

    Optional<Path> settingsFile() {
        return file.or(() -> Optional.of(namedFolder().resolve(NewFolders.SETTINGS))
                .filter(usual -> !Files.notExists(usual)));
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }
}
