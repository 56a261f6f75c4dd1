package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.Musig2Key;
import lnhub.protocol.crypto.Musig2Session;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.ToolKeys;
import lnhub.protocol.signer.ToolKeys.Locator;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignerCallsTest {
    private static final Locator KEY = new Locator(99, 3);

    private final ToolKeys keys = new ToolKeys(HubKeys.of(new NodeKeys(NodeSeed.of(Bytes.wrap(new byte[32])),
            Optional.of(LndRootKey.fromEntropy(Bytes.wrap(new byte[16]))), false), Optional.empty()));
    private Instant now = Instant.EPOCH;

    @Test
    void whereLndsIndexIsUnknownNewKeysBeginFarAfterItAndLndsAreFound(@TempDir Path folder) throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            SignerCalls calls = new SignerCalls(hub.services, keys);
            assertThat(TestHub.get(calls.locate(
                    new SignerCalls.KeyName(Optional.empty(), Optional.of(keys.publicKey(KEY)))))).isEqualTo(KEY);
            assertThat(TestHub.get(calls.nextKey(99))).isEqualTo(new Locator(99, 20_000));
        }
    }

    @Test
    void musig2SessionsAreBoundedInNumberAndTime() {
        Musig2Sessions sessions = new Musig2Sessions(keys, () -> now, 2);
        Musig2Key combined = Musig2Key.of(List.of(keys.publicKey(KEY), keys.publicKey(new Locator(99, 0))));
        Musig2Session first = sessions.create(KEY, combined, List.of());
        now = now.plusSeconds(1);
        Musig2Session second = sessions.create(KEY, combined, List.of(first.publicNonce()));
        assertThat(second.publicNonce()).isNotEqualTo(first.publicNonce());
        assertThatThrownBy(() -> sessions.create(KEY, combined, List.of())).hasMessageContaining("2 MuSig2 sessions");

        now = Instant.EPOCH.plus(Musig2Sessions.LIFETIME);
        sessions.create(KEY, combined, List.of());
        assertThatThrownBy(() -> sessions.with(first.id(), Musig2Session::id))
                .hasMessageContaining("only the process that created it");
        assertThatThrownBy(() -> first.sign(first.id())).hasMessageContaining("used up");
        assertThat(sessions.with(second.id(), Musig2Session::combinedNonce)).isPresent();
    }
}
