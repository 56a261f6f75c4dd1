package lnhub.protocol.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;
import org.bitcoinj.crypto.DeterministicKey;
import org.bitcoinj.crypto.HDKeyDerivation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaprootTest {
    /** The addresses are BIP 86's test vectors, of the seed whose entropy is 16 zero bytes. */
    @ParameterizedTest
    @CsvSource({"0, 0, bc1p5cyxnuxmeuwuvkwfem96lqzszd02n6xdcjrs20cac6yqjjwudpxqkedrcr",
        "0, 1, bc1p4qhjn9zdvkux4e44uhx8tc55attvtyu358kutcqkudyccelu0was9fqzwh",
        "1, 0, bc1p3qkhfews2uk44qtvauqyr2ttdsw7svhkl9nkm9s9c3x4ax5h60wqwruhk7"})
    void anotherWalletFindsTheSameAddresses(int branch, int index, String address) {
        DeterministicKey key = HDKeyDerivation.deriveChildKey(HDKeyDerivation.deriveChildKey(
                NodeSeed.of(Bytes.wrap(new byte[16])).taprootAccount(true), branch), index);

        Bytes script = Taproot.script(Taproot.outputKey(PrivateKey.wrap(key.getPrivKeyBytes())));

        assertThat(Taproot.isScript(script)).isTrue();
        assertThat(SegwitAddress.fromProgram(BitcoinNetwork.MAINNET, 1, script.slice(2, script.length()).toArray())
                .toBech32()).isEqualTo(address);
    }
}
