package lnhub.node.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.UUID;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.SeedFile;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.crypto.HDKeyDerivation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** "hub import-lnd key", in a process of its own for its standard input, and how it finds the node's folder. */
@Tag("ci")
class ImportLndKeyTest {
    private final SecureRandom random = new SecureRandom();
    private final NodeSeed seed = NodeSeed.of(Bytes.wrap(random.generateSeed(32)));

    @TempDir
    private Path folder;

    private String newRootKey() {
        return HDKeyDerivation.createMasterPrivateKey(random.generateSeed(16)).serializePrivB58(BitcoinNetwork.MAINNET);
    }

    private String run(String input, int status) throws IOException, InterruptedException {
        Process hub = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Hub.class.getName(),
                "import-lnd", "key", "--data-folder", folder.toString()).redirectErrorStream(true).start();
        try (OutputStream in = hub.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String printed = new String(hub.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(hub.waitFor()).as(printed).isEqualTo(status);
        assertThat(printed).doesNotContain(input);
        return printed;
    }

    private Path settings(Path dataFolder, String more) throws IOException {
        return Files.writeString(folder.resolve("node.conf"),
                "hub { data-folder = \"%s\", chain.user = test, %s }".formatted(dataFolder, more));
    }

    private static NodeFolderOptions options(String... words) {
        return CommandLine.populateCommand(new NodeFolderOptions(), words);
    }

    @Test
    void itWritesTheKeyBesideAnEncryptedSeed() throws Exception {
        Path passphrase = Files.writeString(folder.resolve("passphrase"), UUID.randomUUID().toString());
        SeedFile.of(seed, Optional.empty()).encrypted(Files.readString(passphrase), random)
                .write(folder.resolve(SeedFile.NAME));
        settings(folder, "network = signet, seed.passphrase-file = \"" + passphrase + "\"");
        String text = newRootKey();
        LndRootKey root = LndRootKey.parse(text);

        assertThat(run(text, 0)).contains("Node " + root.nodeKey(false).publicKey() + " on signet");

        assertThat(LndKeyFile.read(folder, seed)).contains(new LndKeyFile(root, 0));
    }

    @Test
    void aKeyThatIsThereStays() throws Exception {
        SeedFile.of(seed, Optional.empty()).write(folder.resolve(SeedFile.NAME));
        String text = newRootKey();
        LndKeyFile stored = new LndKeyFile(LndRootKey.parse(text), 7);
        stored.write(folder, seed);

        assertThat(run(text, 0)).contains("unchanged");
        assertThat(run(newRootKey(), 1)).contains("nothing was changed");

        assertThat(LndKeyFile.read(folder, seed)).contains(stored);
    }

    @Test
    void withoutSettingsTheDefaultsAreForThatFolderAndNoSeedIsMade() {
        NodeFolderOptions node = options("--data-folder", folder.toString());

        assertThat(node.config().dataFolder()).isEqualTo(folder);
        assertThatThrownBy(node::seed).hasMessageContaining("seed.txt does not exist");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theSettingsNameTheFolderAndAnotherOneIsRefused() throws IOException {
        Path other = folder.resolve("other");
        String file = settings(other, "").toString();

        assertThat(options("--config", file).folder()).isEqualTo(other);
        assertThatThrownBy(options("--data-folder", folder.toString())::folder)
                .hasMessageContaining("is " + other + ", not " + folder);
    }
}
