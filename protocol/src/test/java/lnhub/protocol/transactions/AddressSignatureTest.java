package lnhub.protocol.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.ScriptType;
import org.bitcoinj.crypto.ECKey;
import org.bitcoinj.script.Script;
import org.bitcoinj.script.ScriptBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compared with bitcoinj's signed messages. */
class AddressSignatureTest {
    private static final String TEXT = "x".repeat(300);
    private static final Bytes MESSAGE = Bytes.wrap(TEXT.getBytes(StandardCharsets.US_ASCII));

    private static byte[] secret(int n) {
        return Hashes.sha256(new byte[] {(byte) n}).toArray();
    }

    private static Bytes bytes(Script script) {
        return Bytes.wrap(script.program());
    }

    /** Among these are keys with an odd and with an even y. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void aKeyOwnsItsAddressesAndNoOthers(int n) {
        ECKey key = ECKey.fromPrivate(secret(n));
        Script p2wpkh = ScriptBuilder.createP2WPKHOutputScript(key);

        Bytes signature = AddressSignature.sign(MESSAGE, PrivateKey.wrap(secret(n)));

        assertThat(signature.toArray()).isEqualTo(Base64.getDecoder().decode(key.signMessage(TEXT, ScriptType.P2PKH)));
        assertThat(List.of(bytes(ScriptBuilder.createP2PKHOutputScript(key)), bytes(p2wpkh),
                bytes(ScriptBuilder.createP2SHOutputScript(p2wpkh)),
                Taproot.script(Taproot.outputKey(PrivateKey.wrap(secret(n))))))
                .allMatch(script -> AddressSignature.recover(MESSAGE, signature, script).ownsAddress())
                .noneMatch(script -> AddressSignature.recover(Bytes.EMPTY, signature, script).ownsAddress());
    }

    @Test
    void anUncompressedKeyIsRecoveredAsSuch() {
        ECKey key = ECKey.fromPrivate(secret(1), false);
        Bytes signature = Bytes.wrap(Base64.getDecoder().decode(key.signMessage(TEXT, ScriptType.P2PKH)));
        Bytes script = bytes(ScriptBuilder.createP2PKHOutputScript(key.getPubKeyHash()));

        assertThat(AddressSignature.recover(MESSAGE, signature, script))
                .isEqualTo(new AddressSignature.Signer(Bytes.wrap(key.getPubKey()), true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"00", "1f", "23"})
    void aSignatureOfZerosIsRefused(String header) {
        assertThatThrownBy(() -> AddressSignature.recover(MESSAGE, Bytes.fromHex(header + "00".repeat(64)), MESSAGE))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
