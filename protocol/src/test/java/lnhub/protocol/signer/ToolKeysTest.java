package lnhub.protocol.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.ToolKeys.Locator;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ToolKeysTest {
    private static final NodeSeed SEED = NodeSeed.of(Bytes.wrap(new byte[32]));

    private final ToolKeys keys = toolKeys(Optional.empty(), false);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 212, -1, Integer.MIN_VALUE + 99})
    void otherFamiliesAreRefusedByName(int family) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Locator(family, 0))
                .withMessageStartingWith("key_family " + family + " is refused");
    }

    /** Funds lie under these keys. */
    @Test
    void theDerivationNeverChanges() {
        assertThat(keys.publicKey(new Locator(99, 1)).toHex())
                .isEqualTo("02c2cd0b173097c1871988e46836278dbe017a0e58812dee62b5b30555b40bce41");
        assertThat(keys.publicKey(new Locator(21, 3)))
                .isEqualTo(PrivateKey.wrap(SEED.secret("key 3 of applications").toArray()).publicKey());
        assertThat(ToolKeys.FAMILIES).map(family -> keys.publicKey(new Locator(family, 0))).doesNotHaveDuplicates();
    }

    @Test
    void afterAMoveTheyAreLnds() {
        LndRootKey root = LndRootKey.fromEntropy(Bytes.wrap(new byte[16]));
        assertThat(toolKeys(Optional.of(root), true).publicKey(new Locator(99, 5)))
                .isEqualTo(root.key(true, 99, 5).publicKey());
    }

    @Test
    void aSearchFindsEachKeyThatWasHandedOutAndNoOther() {
        for (int index = 0; index <= 5; index++) {
            Locator locator = new Locator(99, index);
            PublicKey key = keys.publicKey(locator);
            assertThat(keys.find(Set.of(key), Map.of(21, 9, 99, 5)))
                    .isEqualTo(index < 5 ? Map.of(key, locator) : Map.of());
        }
    }

    @Test
    void noNumberOfOtherKeysHidesOne() {
        Locator middle = new Locator(99, 20_000);
        PublicKey key = keys.publicKey(middle);
        assertThat(keys.find(Set.of(key), Map.of(99, 40_001))).isEqualTo(Map.of(key, middle));
    }

    private static ToolKeys toolKeys(Optional<LndRootKey> lnd, boolean mainnet) {
        return new ToolKeys(HubKeys.of(new NodeKeys(SEED, lnd, mainnet), Optional.empty()));
    }
}
