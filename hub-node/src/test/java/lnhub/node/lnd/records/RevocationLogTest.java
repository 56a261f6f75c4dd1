package lnhub.node.lnd.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import lnhub.node.lnd.store.MemoryBucket;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** lnd's states become ranges, and no state may be missing. */
class RevocationLogTest {
    private static final String HEAD = "22" + "0220" + "00".repeat(32);
    private static final String HASH = "ab".repeat(32);

    @TempDir
    private Path folder;
    private EditedLnd lnd;
    private MemoryBucket log;
    private long states;

    @BeforeEach
    void load() throws IOException {
        lnd = new EditedLnd(folder, "anchors-ours");
        log = lnd.bucket.child("revocation-log");
    }

    private List<RevokedHtlc> read(LndChannel channel) throws IOException {
        List<RevokedHtlc> records = new ArrayList<>();
        RevocationLog.read(lnd.root, channel, new RevocationLog.Sink() {
            @Override
            public void accept(RevokedHtlc htlc) {
                records.add(htlc);
            }

            @Override
            public void progress(long read) {
                states = read;
            }
        });
        return records;
    }

    private static Bytes key(long state) {
        return Bytes.fromHex("%016x".formatted(state));
    }

    private static String htlc(String hash, long expiry, boolean incoming) {
        String stream = "00%02x%s0104%08x0301%02x".formatted(hash.length() / 2, hash, expiry, incoming ? 1 : 0);
        return "%02x".formatted(stream.length() / 2) + stream;
    }

    private static RevokedHtlc revoked(String hash, long expiry, boolean incoming, long first, long last) {
        return new RevokedHtlc(Bytes.wrap(Hashes.ripemd160(Bytes.fromHex(hash).unsafeArray())), expiry, incoming,
                first, last);
    }

    @Test
    void aRevokedCommitmentHasTheHtlcsThatLndListedThen() throws IOException {
        JsonNode revoked = LndFixture.AT_REST.json("revoked");
        List<RevokedHtlc> expected = new ArrayList<>();
        revoked.get("pending_htlcs").forEach(htlc -> expected.add(revoked(htlc.get("hash_lock").asText(),
                htlc.get("expiration_height").asLong(), htlc.get("incoming").asBoolean(), 0, 0)));
        List<RevokedHtlc> records = read(lnd.original);
        assertThat(records.stream().filter(htlc -> htlc.isIn(revoked.get("commitment_number").asLong()))).hasSize(4)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("firstNumber", "lastNumber")
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(records).extracting(RevokedHtlc::hashOfPaymentHash).doesNotHaveDuplicates();
        assertThat(states).isEqualTo(lnd.original.remoteCommit().height());
    }

    @Test
    void anUnusedChannelHasNoLog() throws IOException {
        assertThat(read(LndFixture.AT_REST.channel(lnd.node(), "unused"))).isEmpty();
    }

    @Test
    void equalHtlcsShareARangeUntilNoneIsLeft() throws IOException {
        long last = lnd.original.remoteCommit().height() - 1;
        log.values().replaceAll((_, _) -> Bytes.fromHex(HEAD));
        String ours = htlc(HASH, 500, false);
        log.put(key(1), Bytes.fromHex(HEAD + ours))
                .put(key(2), Bytes.fromHex(HEAD + ours + ours + htlc(HASH, 501, false) + htlc(HASH, 500, true)))
                .put(key(3), Bytes.fromHex(HEAD + ours))
                .put(key(5), Bytes.fromHex(HEAD + ours))
                .put(key(last), Bytes.fromHex(HEAD + htlc("", 0xFFFF_FFFFL, true)));
        assertThat(read(lnd.original)).containsExactlyInAnyOrder(revoked(HASH, 500, false, 1, 3),
                revoked(HASH, 501, false, 2, 2), revoked(HASH, 500, true, 2, 2), revoked(HASH, 500, false, 5, 5),
                revoked("00".repeat(32), 499_999_999, true, last, last));
    }

    /** A negative state counts from the peer's current commitment. */
    @ParameterizedTest
    @CsvSource({"0, , state 0 is missing", "7, , state 7 is missing", "-1, , the peer has revoked", "7, '', state 7",
        "7, 2202, state 7", "7, 00, txid", "7, HEAD00, payment hash", "7, HEAD0b00000104ffffffff030100, expiry"})
    void aMissingOrDamagedStateIsNamed(long state, String hex, String error) {
        Bytes key = key(Math.floorMod(state, lnd.original.remoteCommit().height()));
        log.remove(key);
        if (hex != null) {
            log.put(key, Bytes.fromHex(hex.replace("HEAD", HEAD)));
        }
        assertThatIOException().isThrownBy(() -> read(lnd.original))
                .withMessageContainingAll("revocation-log", lnd.original.channelPoint(), error);
    }
}
