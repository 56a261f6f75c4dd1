package lnhub.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import lnhub.protocol.BoltVectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fallback's BIP 340 against libsecp256k1's. */
class SchnorrTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void bothCurvesSignAlikeAndVerifyAlike(int number) {
        PrivateKey key = BoltVectors.key(number);
        byte[] x = Arrays.copyOfRange(key.publicKey().toArray(), 1, PublicKey.SIZE);
        byte[] hash = Hashes.sha256(x).toArray();
        byte[] signature = new NativeCurve().signSchnorr(hash, key.unsafeArray());

        for (Curve curve : List.of(new NativeCurve(), new BouncyCastleCurve())) {
            assertThat(curve.signSchnorr(hash, key.unsafeArray())).isEqualTo(signature);
            assertThat(curve.verifySchnorr(hash, signature, x)).isTrue();
            assertThat(curve.verifySchnorr(x, signature, x)).isFalse();
        }
    }
}
