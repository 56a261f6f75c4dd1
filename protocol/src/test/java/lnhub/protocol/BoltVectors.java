package lnhub.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;

/** The BOLTs' JSON files, as data. */
public final class BoltVectors {
    private BoltVectors() {
    }

    public static JsonNode read(String path) {
        try (InputStream in = BoltVectors.class.getResourceAsStream("/" + path)) {
            return new ObjectMapper().readTree(in);
        } catch (IOException unreadable) {
            throw new IllegalStateException("cannot read " + path, unreadable);
        }
    }

    public static Bytes bytes(JsonNode hex) {
        return Bytes.fromHex(hex.asText());
    }

    public static PrivateKey secret(JsonNode hex) {
        return PrivateKey.wrap(bytes(hex).toArray());
    }

    public static PublicKey point(JsonNode hex) {
        return PublicKey.fromHex(hex.asText());
    }

    /** A key for a test. */
    public static PrivateKey key(int number) {
        return PrivateKey.wrap(Hashes.sha256(new byte[] {(byte) number}).toArray());
    }
}
