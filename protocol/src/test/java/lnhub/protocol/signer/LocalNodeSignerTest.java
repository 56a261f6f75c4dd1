package lnhub.protocol.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** The other calls are tested with what they sign or open: gossip, invoices, onions. */
class LocalNodeSignerTest {
    private static final PrivateKey KEY = PrivateKey.wrap(hash("node").toArray());
    private final NodeSigner signer = new LocalNodeSigner(KEY);

    private static Bytes32 hash(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void tweakedEcdhIsWhatASenderGetsWithTheBlindedNodeId() {
        PrivateKey sender = PrivateKey.wrap(hash("sender").toArray());
        Bytes32 tweak = hash("tweak");
        assertThat(signer.ecdh(sender.publicKey(), tweak))
                .isEqualTo(Secp256k1.ecdh(sender, Secp256k1.multiply(signer.nodeId(), tweak)));
    }

    /** With another key, stored invoices would not be found. */
    @Test
    void theInvoiceNamingKeyNeverChanges() {
        assertThat(signer.invoiceNamingKey().toHex())
                .isEqualTo("fdea09b99400871d1c15d29e44243c195b928f717ed4d1baf8a876fd67bff983");
    }
}
