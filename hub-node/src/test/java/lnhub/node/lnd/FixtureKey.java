package lnhub.node.lnd;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import lnhub.node.lnd.records.LndFixture;
import lnhub.node.seed.TypedLndSeed;
import lnhub.protocol.crypto.LndRootKey;

/** The root keys of the fixtures. Each is deciphered once, since scrypt is slow. */
final class FixtureKey {
    private static final Map<LndFixture, LndRootKey> KEYS = new ConcurrentHashMap<>();

    private FixtureKey() {
    }

    static LndRootKey of(LndFixture fixture) {
        return KEYS.computeIfAbsent(fixture, _ -> {
            try {
                return TypedLndSeed.read(new ByteArrayInputStream((fixture.words() + "\n" + fixture.passphrase())
                        .getBytes(StandardCharsets.UTF_8)), Optional.empty());
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        });
    }
}
