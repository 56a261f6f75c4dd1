package lnhub.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Assumptions;

/** The BOLTs' own JSON files, from the folder that {@code -Dbolts} names. They are not part of this repository. */
public final class BoltVectors {
    /** For {@code @EnabledIf} where a test's cases come from a file: Maven does not report an aborted source. */
    public static final String EXPECTED = "lnhub.protocol.BoltVectors#areExpected";
    /** Tests run in their module's folder, and a relative name is meant from the top of the checkout. */
    private static final Path FOLDER = Path.of("..").resolve(System.getProperty("bolts", "../shared/bolts"))
            .toAbsolutePath().normalize();

    private BoltVectors() {
    }

    public static boolean areExpected() {
        return Files.isDirectory(FOLDER) || Boolean.getBoolean("bolts.required");
    }

    /** Without the folder the test is skipped, or fails with {@code -Dbolts.required}. Call it inside the test. */
    public static JsonNode read(String path) {
        Assumptions.assumeTrue(areExpected(),
                "there is no folder " + FOLDER + ": name a clone of lightning/bolts with -Dbolts=DIR");
        try {
            return new ObjectMapper().readTree(FOLDER.resolve(path).toFile());
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read the BOLTs' file " + FOLDER.resolve(path), unreadable);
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
