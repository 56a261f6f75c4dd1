package lnhub.protocol.wallet;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.crypto.DeterministicKey;

/** BIP 32 for children that are not hardened. bitcoinj's arithmetic is too slow for thousands of them. */
record ExtendedPublicKey(PublicKey point, Bytes32 chainCode) {

    static ExtendedPublicKey of(DeterministicKey key) {
        return new ExtendedPublicKey(PublicKey.wrap(key.getPubKey()), Bytes32.wrap(key.getChainCode()));
    }

    ExtendedPublicKey child(int index) {
        byte[] hmac = hmac(index);
        return new ExtendedPublicKey(Secp256k1.add(point, half(hmac, 0)), half(hmac, Bytes32.SIZE));
    }

    /** What a child's private key is more than its parent's. */
    Bytes32 tweak(int index) {
        return half(hmac(index), 0);
    }

    private byte[] hmac(int index) {
        try {
            Mac mac = Mac.getInstance("HmacSHA512");
            mac.init(new SecretKeySpec(chainCode.unsafeArray(), "HmacSHA512"));
            mac.update(point.unsafeArray());
            return mac.doFinal(ByteBuffer.allocate(Integer.BYTES).putInt(index).array());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has HmacSHA512", impossible);
        }
    }

    private static Bytes32 half(byte[] hmac, int from) {
        return Bytes32.wrap(Arrays.copyOfRange(hmac, from, from + Bytes32.SIZE));
    }
}
