package lnhub.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.crypto.LndRootKey.WalletAccount;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.crypto.DeterministicKey;
import org.bitcoinj.crypto.HDKeyDerivation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The expected keys are what a real lnd (90ea05d) answered to DeriveKey and ListAddresses. Its entropy was the number
 * in the row: the lowest for which the private key at the named path begins with a zero byte.
 */
class LndRootKeyTest {
    private static final DeterministicKey BIP32_ROOT = HDKeyDerivation.createMasterPrivateKey(entropy(1));

    private static byte[] entropy(int number) {
        return ByteBuffer.allocate(16).putInt(12, number).array();
    }

    private static LndRootKey root(int number) {
        return LndRootKey.fromEntropy(Bytes.wrap(entropy(number)));
    }

    @ParameterizedTest(name = "zero at {0}, mainnet {2}, family {3}")
    @CsvSource(quoteCharacter = '"', textBlock = """
            none, 1, false, 0, 0, 028be412d1ecd2e958ce79342fb8279333c82b55078185e2914565de8fd3c123a4
            none, 1, false, 6, 0, 03f7dc8f323601ff91a382fe121d600d7083d171ba5b6d28d33d137a49c091c6de
            none, 1, false, 1, 1, 030d8f39848f33490a4c2168e5d246bd41d7a5d684044dfd678c52f1a1baa5ad7a
            none, 1, false, 3, 99999, 03daf35abbd7291dcb2d135a7792fb61e5d47b685a79a78d4313e8da97bfc16a21
            none, 1, true, 0, 0, 02768dc54884575994a3f2a17e3add6fef47689310976ee7fa1bbbc25746adc07f
            none, 1, true, 6, 0, 031e1568b1fba305f4faa4d7907ff2bfa3ce2fc9c984e7b45f7359733345b57ca1
            m, 71, false, 0, 0, 02495c29c3afd19695a0a127420e2a3f649dcf82e51230387b021ceed7cb890e8a
            m, 71, false, 6, 0, 021fa5e10a60bea7b291d93e8b1b07c2b30ff770a344e22e904b5bb93e0f373a59
            m/1017', 190, false, 0, 0, 036d7b0b8c5210de05894d726ac2a74aa048929f8acc241ed5261abf22e93fa014
            m/1017', 190, false, 6, 0, 0287afdc47e0f0b9505bb2cf2bbb0fbcd7d0d8f2d64c3e5e4dc6c5e5782968c0ce
            m/1017', 190, true, 0, 0, 038ae56a17f49b136b1eccbb4ee05852a5752338a11d6e0bc6418e0545c60c5831
            m/1017', 190, true, 6, 0, 02a7061f4e1cdec6f965cc903f7140a1716485ca2a5af34b2f6f510b908417268c
            m/1017' twice, 128028, false, 0, 0, 02656aebca5fdb7322cda703ffe80be14279a5846fc72914b16f22c77a5f9ae6cb
            m/1017' twice, 128028, false, 6, 0, 03995fbdd36d38ddb56b0b3a20d1e857e7e67e49394a5a909eb3c02fff47d948da
            m/1017'/1', 145, false, 0, 0, 02fedcd0c58fb21e3662dc6f13924e2733696fe43caa48d0cd26d15c93648f16d5
            m/1017'/1', 145, false, 6, 0, 02b654f52598ce772de45f03771dabcc3f9dc5197cd4784515627abcaee6c2a3e9
            m/1017'/1', 145, false, 1, 1, 022746352ae4d6a96181e4a3571c449a057fcde9a1efa39763fcac1d64be26cb54
            m/1017'/1', 145, false, 3, 99999, 036cfa5776dc78ce9230e2b560b3633161c1536e4574eab3bc74147184b8ec3cab
            m/1017'/0', 751, true, 0, 0, 03b0534834fa03cbd2b4863a6044820c3a864e246d000430d47d9f41b1db5924ff
            m/1017'/0', 751, true, 6, 0, 036123c5c6781107da247bd48fce206029cf717767a98cb5ec2b4370b4c20be8e7
            m/1017'/1'/0', 18, false, 0, 0, 02b920c66f279604de1cd09703dca91465f818f63e48746253d9b5082dd50fdb1e
            m/1017'/1'/0', 18, false, 6, 0, 03dc0a4dc90cad11ff873655e826ab53c7c73504370ea4cdf24adad0f7e2814d04
            m/1017'/1'/6', 78, false, 0, 0, 02eddd32524193281b1f54dd174e1e3e2996a21fbdef6c0b3b3c960a38aea93a84
            m/1017'/1'/6', 78, false, 6, 0, 020c7a084c50825cbf233465398390cd7b319fbf38172665dbe5381ad73cea0c3f
            """)
    void lightningKeysAreThoseOfLnd(String zeroAt, int entropy, boolean mainnet, int family, int index, String key) {
        assertThat(root(entropy).key(mainnet, family, index).publicKey().toHex()).isEqualTo(key);
    }

    @ParameterizedTest(name = "zero at {0}, {2}, branch {3}")
    @CsvSource(quoteCharacter = '"', textBlock = """
            none, 1, BIP49, 0, 0314fb38dcabf937489dcc4d276b6e3ae19677887ccad896fa1913e2c696da633b
            none, 1, BIP49, 1, 0294b0340208fbc0479e2fff9e871e1c38a2469ef632c251852fd1be0ebd86bc6b
            none, 1, BIP84, 0, 02f0a38da9e696660254d37471843ab65c4bfbf4f705dfb3eb1739b7a505a90096
            none, 1, BIP84, 1, 028fa116c2ba4c896e2640199df4d2cb3d996a16f4ee9db4ba6c266b51109068b4
            none, 1, BIP86, 0, 034ff96bdfbd93874e72c993dffcdc940e8d47aabd7b51aa7f8b8babdc090ce782
            none, 1, BIP86, 1, 021e1df1221193edda3b4e834c0c8980e8533fc89ceb406055eeea77cc20926bc1
            m, 71, BIP84, 0, 03fd2ac314fb96f0f5bef312b1abeccb8ef283dcf77af057967f85d32c367796ea
            m/49', 813, BIP49, 0, 03c155891046a0a37878efc9a6c144bf6bb2b320357324a36239d31036b55dee12
            m/49'/0', 69, BIP49, 0, 02f4c45c7154f35588f741e3b2ac65bc22a692bd13cda7bbc1098ea15a3fc55674
            m/84', 302, BIP84, 0, 02e0307e37a149288e033b0038c2297c7514413cf67b4f9ad5743d285a7c96cc62
            m/84'/0', 264, BIP84, 0, 03d581a4efe97ea7fe9cf9001bf280bd089f443deca4a69715df50b29c22a06edd
            m/84'/0'/0', 80, BIP84, 0, 03ff8b960423640046855e1b8cc423d2f62a8a7dd1acfb56923385a3aeab02e38e
            m/86', 72, BIP86, 0, 038a518cc27d93b69082dadf878c3965956b67a6916ec208fcdd870cdb77c5de4d
            m/86'/0', 644, BIP86, 0, 032483bbb029bdb19b42c07be32217aba9c289eef8d15134bcdb49f0f177de3032
            """)
    void walletKeysAreThoseOfLnd(String zeroAt, int entropy, WalletAccount account, int branch, String key) {
        LndRootKey root = root(entropy);
        DeterministicKey xpub = DeterministicKey.deserializeB58(root.walletXpub(true, account), BitcoinNetwork.MAINNET);

        assertThat(root.walletKey(account, branch, 0).publicKey().toHex()).isEqualTo(key);
        assertThat(HDKeyDerivation.deriveChildKey(HDKeyDerivation.deriveChildKey(xpub, branch), 0).getPublicKeyAsHex())
                .isEqualTo(key);
    }

    @Test
    void threadsGetTheSameKeys() {
        LndRootKey shared = root(1);
        LndRootKey alone = root(1);

        List<PrivateKey> keys = IntStream.range(0, 700).parallel().mapToObj(i -> shared.key(true, i % 7, i)).toList();

        assertThat(keys).isEqualTo(IntStream.range(0, 700).mapToObj(i -> alone.key(true, i % 7, i)).toList());
        assertThat(shared.nodeKey(false)).isEqualTo(alone.key(false, 6, 0));
    }

    @Test
    void aHardenedIndexOrFamilyIsRefused() {
        assertThatThrownBy(() -> root(1).key(true, 0, -1)).hasMessageContaining("index 4294967295");
        assertThatThrownBy(() -> root(1).key(true, -1, 0)).hasMessageContaining("family 4294967295");
    }

    @ParameterizedTest
    @EnumSource(names = {"MAINNET", "TESTNET"})
    void anExtendedKeyIsTheSameRoot(BitcoinNetwork network) {
        assertThat(LndRootKey.parse(BIP32_ROOT.serializePrivB58(network) + "\n")).isEqualTo(root(1))
                .isNotEqualTo(root(2));
    }

    @Test
    void itIsEncodedIn64BytesAndNeverPrinted() {
        assertThat(root(1).encode().length()).isEqualTo(64);
        assertThat(LndRootKey.decode(root(1).encode())).isEqualTo(root(1)).hasToString("LndRootKey(hidden)");
        assertThatThrownBy(() -> LndRootKey.decode(Bytes.wrap(new byte[64]))).hasMessageContaining("no valid");
        assertThatThrownBy(() -> LndRootKey.decode(Bytes.wrap(new byte[63]))).hasMessageContaining("got 63");
    }

    static Stream<Arguments> noRootKeys() {
        String xprv = BIP32_ROOT.serializePrivB58(BitcoinNetwork.MAINNET);
        return Stream.of(Arguments.of(xprv.substring(0, 100), "checksum"), Arguments.of(xprv + "0", "checksum"),
                Arguments.of(BIP32_ROOT.serializePubB58(BitcoinNetwork.MAINNET), "begins with xprv or tprv"),
                Arguments.of(BIP32_ROOT.derive(84).serializePrivB58(BitcoinNetwork.MAINNET), "depth 1"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("noRootKeys")
    void whatIsNoRootKeyIsRefusedAndNotRepeated(String text, String cause) {
        assertThatThrownBy(() -> LndRootKey.parse(text)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause).hasMessageNotContaining(text.substring(20, 30)).hasNoCause();
    }
}
