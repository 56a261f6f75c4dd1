package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wallet.Branch;
import lnhub.protocol.wallet.WalletAccounts;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;
import org.bitcoinj.crypto.DeterministicKey;
import org.bitcoinj.crypto.HDKeyDerivation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class WalletKeysTest {

    private static String address(Bytes script) {
        return SegwitAddress.fromProgram(BitcoinNetwork.MAINNET, 0, script.slice(2, 22).toArray()).toBech32();
    }

    @Test
    void derivesTheAddressesOfBip84() {
        WalletKeys keys = new WalletKeys(WalletAccounts.of(TestKeys.SEED, true));
        assertThat(address(keys.takeNext(Branch.EXTERNAL))).isEqualTo("bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu");
        assertThat(address(keys.takeNext(Branch.EXTERNAL))).isEqualTo("bc1qnjg0jd8228aq7egyzacy8cys3knf9xvrerkf9g");
        assertThat(address(keys.takeNext(Branch.INTERNAL))).isEqualTo("bc1q8c6fshw2dlwun7ekn9qwf37cu2rn755upcp6el");
    }

    @Test
    void derivesAsBitcoinjDoes() {
        DeterministicKey change = HDKeyDerivation.deriveChildKey(TestKeys.SEED.walletAccount(false), 1);
        for (int index : new int[] {0, 1, 77, 999, 1_000_000}) {
            assertThat(TestKeys.ACCOUNTS.script(Branch.INTERNAL.path(index)).slice(2, 22).toArray())
                    .isEqualTo(HDKeyDerivation.deriveChildKey(change, index).getPubKeyHash());
        }
    }

    @Test
    void knowsScriptsAheadOfWhatWasHandedOut() {
        WalletKeys far = new WalletKeys(TestKeys.ACCOUNTS);
        far.advance(Branch.EXTERNAL, SeedWallet.RECOVERY_WINDOW + 5);
        Bytes beyond = far.takeNext(Branch.EXTERNAL);
        WalletKeys fresh = new WalletKeys(TestKeys.ACCOUNTS);
        assertThat(fresh.path(beyond)).isEmpty();
        fresh.advance(Branch.EXTERNAL, 6);
        assertThat(fresh.path(beyond)).contains(Branch.EXTERNAL.path(SeedWallet.RECOVERY_WINDOW + 5));
        assertThat(fresh.advance(Branch.EXTERNAL, 2)).isFalse();
        assertThat(fresh.next(Branch.EXTERNAL)).isEqualTo(6);
    }

    /** Channels have their keys long before they close: here the only one that did is the last of 2,500. */
    @Test
    void theMnemonicAloneFindsWhatAnyChannelWasClosedTo() {
        WalletKeys before = new WalletKeys(TestKeys.ACCOUNTS);
        Set<Bytes> closing = new HashSet<>();
        for (int channel = 0; channel < 2_500; channel++) {
            closing.add(before.takeNext(Branch.CLOSING));
        }
        WalletKeys recovered = new WalletKeys(TestKeys.ACCOUNTS);
        assertThat(closing).hasSize(WalletKeys.CLOSING_KEYS).allMatch(script -> recovered.path(script).isPresent());
        assertThat(closing).doesNotContain(before.takeNext(Branch.EXTERNAL), before.takeNext(Branch.INTERNAL));
    }
}
