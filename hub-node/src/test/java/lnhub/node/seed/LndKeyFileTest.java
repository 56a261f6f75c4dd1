package lnhub.node.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file with lnd's root key. */
class LndKeyFileTest {
    private static final NodeSeed SEED = NodeSeed.of(Bytes.wrap(new byte[32]));
    private static final LndKeyFile KEY = new LndKeyFile(LndRootKey.fromEntropy(Bytes.wrap(new byte[16])), 42);

    @TempDir
    private Path folder;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = folder.resolve("lnd-root-key.txt");
        KEY.write(folder, SEED);
    }

    @Test
    void itIsSealedForTheOwnerAndReadAgain() throws IOException {
        assertThat(LndKeyFile.read(folder, SEED)).contains(KEY);
        assertThat(Files.readString(file)).doesNotContain(KEY.rootKey().encode().slice(0, 8).toHex());
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    /** Files of this form are in data folders, and must open for ever. */
    @Test
    void itsFormIsFixed() throws IOException {
        assertThat(Files.readString(file)).isEqualTo(
                "dafa81043e60afe16dbbfbeae11ce80db3a57742898b64978bf4c3837a9f425e9e8687677fd4710b"
                + "ab07713fa721134bfa05a5a94c0a42d779fe4c79a21a16bf4cb489e88a87c574f1e4e711ac449824"
                + "d703b1546be8ccef5f87099eda1c6f8ba3b1142c42ee1981647a93bdc65d39aa\n42\n");
    }

    @Test
    void onlyAFileThatSurelyDoesNotExistIsMissing() throws IOException {
        Files.delete(file);
        assertThat(LndKeyFile.read(folder, SEED)).isEmpty();

        Files.createSymbolicLink(file, folder.resolve("unmounted"));
        assertThatThrownBy(() -> LndKeyFile.read(folder, SEED)).isInstanceOf(IOException.class);
    }

    @Test
    void anotherSeedDoesNotOpenIt() {
        assertThatThrownBy(() -> LndKeyFile.read(folder, NodeSeed.of(Bytes.wrap(new byte[16]))))
                .isInstanceOf(IOException.class).hasMessageContaining("another seed.txt");
    }

    @ParameterizedTest
    @CsvSource({"(?s).*, ''", "^.., ''", "^...., 0000", "\\n42, ''", "\\n42, ' -1'"})
    void aDamagedOneIsAnError(String part, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file).replaceFirst(part, replacement));

        assertThatThrownBy(() -> LndKeyFile.read(folder, SEED)).isInstanceOf(IOException.class)
                .hasMessageContainingAll("is damaged", "hub import-lnd key");
    }
}
