package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.typesafe.config.ConfigValueFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import lnhub.node.config.NodeConfig;
import lnhub.node.seed.HubKeysFile;
import lnhub.node.seed.SeedFile;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which keys in a data folder go with hub.signer.address, and which without it. */
class ProcessKeysTest {
    private static final NodeSeed SEED = NodeSeed.of(Bytes.wrap(new byte[32]));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1:1 | lock                          | hub-keys.txt is missing, and hub.signer.address is set
            127.0.0.1:1 | seed.txt                      | hub-keys.txt is missing, and hub.signer.address is set
            127.0.0.1:1 | hub-keys.txt seed.txt         | seed.txt exists, and hub.signer.address is set
            127.0.0.1:1 | hub-keys.txt lnd-root-key.txt | lnd-root-key.txt exists, and hub.signer.address is set
            ''          | hub-keys.txt                  | A start needs hub.signer.address
            """)
    void aStartIsRefused(String address, String files, String message) throws IOException {
        for (String file : files.split(" ")) {
            Files.createFile(folder.resolve(file));
        }
        assertThatIOException().isThrownBy(() -> FirstStart.check(config(address), null, Duration.ZERO))
                .withMessageContaining(message);
    }

    @Test
    void theFolderOfAHubWithASignerGetsNoNewSeed() throws IOException {
        Files.createFile(folder.resolve(HubKeysFile.NAME));

        assertThatIOException().isThrownBy(this::openWithoutSigner).withMessageContaining("signer has the seed");
        assertThat(folder.resolve(SeedFile.NAME)).doesNotExist();
    }

    @Test
    void withTheSeedPutBackTheFileOfHubKeysIsNotRead() throws Exception {
        Files.writeString(folder.resolve(HubKeysFile.NAME), "stale");
        SeedFile.of(SEED, Optional.empty()).write(folder.resolve(SeedFile.NAME));

        FirstStart.check(config(""), null, Duration.ZERO);
        assertThat(openWithoutSigner().hub().nodeKey()).isEqualTo(SEED.nodeKey());
    }

    private ProcessKeys openWithoutSigner() throws IOException {
        try (DataFolder data = DataFolder.open(folder)) {
            return ProcessKeys.open(config(""), data, new SecureRandom(), _ -> { });
        }
    }

    private NodeConfig config(String address) {
        return NodeConfig.of(NodeConfig.defaults(folder)
                .withValue("hub.signer.address", ConfigValueFactory.fromAnyRef(address)));
    }
}
