package lnhub.protocol.crypto;

import java.nio.charset.StandardCharsets;
import lnhub.protocol.units.Bytes32;

/** The key at m/9735'/2' of a {@link NodeSeed}, without its chain code. No other key of the seed follows from it. */
public record SecretMaster(PrivateKey key) {
    /** HMAC-SHA256 of the purpose. */
    public Bytes32 secret(String purpose) {
        return Hashes.hmacSha256(key.unsafeArray(), purpose.getBytes(StandardCharsets.UTF_8));
    }
}
