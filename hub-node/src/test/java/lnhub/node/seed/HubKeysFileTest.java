package lnhub.node.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Pattern;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.ToolKeys;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wallet.WalletAccounts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HubKeysFileTest {
    private static final NodeSeed SEED = NodeSeed.of(Bytes.wrap(new byte[32]));
    private static final LndRootKey LND = LndRootKey.fromEntropy(Bytes.wrap(new byte[16]));
    private static final Optional<LocalDate> MADE = Optional.of(LocalDate.of(2026, 12, 31));

    @TempDir
    private Path folder;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = folder.resolve("hub-keys.txt");
        HubKeysFile.write(folder, HubKeys.of(new NodeKeys(SEED, Optional.of(LND), false), MADE));
    }

    @Test
    void itIsForTheOwnerAndHasWhatTheSeedGives() throws IOException {
        HubKeys keys = HubKeys.of(new NodeKeys(SEED, Optional.empty(), true), Optional.empty());
        HubKeysFile.write(folder, keys);

        HubKeys read = HubKeysFile.read(folder, true);
        assertThat(read).isEqualTo(keys);
        assertThat(read.segwitXpub()).isEqualTo(WalletAccounts.of(SEED, true).segwitXpub());
        assertThat(read.taprootXpub()).isEqualTo(WalletAccounts.of(SEED, true).taprootXpub());
        assertThat(read.nodeKey()).isEqualTo(SEED.nodeKey());
        assertThat(read.secret("offers")).isEqualTo(SEED.secret("offers"));
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aNodeFromLndKeepsItsIdentityAndTheKeysOfItsTools() throws IOException {
        HubKeys keys = HubKeysFile.read(folder, false);

        assertThat(keys.nodeKey()).isEqualTo(LND.nodeKey(false));
        assertThat(keys.seedId()).isEqualTo(SEED.id());
        assertThat(keys.seedMade()).isEqualTo(MADE);
        assertThat(keys.lndFamilies()).containsOnlyKeys(ToolKeys.FAMILIES)
                .allSatisfy((family, key) -> assertThat(key.key(7)).isEqualTo(LND.key(false, family, 7)));
    }

    @Test
    void anotherNetworkIsRefused() {
        assertThatIOException().isThrownBy(() -> HubKeysFile.read(folder, true))
                .withMessage(file + " is for a test network: check hub.network");
    }

    @ParameterizedTest
    @CsvSource({"(?s).+, '', node-key is missing", "(node-key ..)., $1, node-key is not valid",
        "(secret-master ..)., $10, secret-master is not valid", "seed-id .*, seed-id, seed-id is not valid",
        "(taproot-xpub .{20})., $1, BIP 86 account is not an extended public key (xpub or tpub)",
        "lnd-family-99 .*, '', lnd-family-99 is missing",
        "lnd-family.*, '', lnd-family-21 is missing", "12-31, 13-31, seed-made is not valid"})
    void damageIsNamedWithoutAKey(String pattern, String replacement, String cause) throws IOException {
        Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));

        assertThatIOException().isThrownBy(() -> HubKeysFile.read(folder, false)).withNoCause()
                .withMessageMatching(Pattern.quote(file + " is damaged: the ") + "(line|wallet's) "
                        + Pattern.quote(cause) + "\\. Copy it from [a-z ,']+");
    }
}
