package lnhub.node.lnd.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What stands in the way: as a real lnd left it, and in changed records. */
class ChannelObstaclesTest {
    @TempDir
    private Path folder;

    private static void assertOnly(List<Obstacle> obstacles, String cause) {
        assertThat(obstacles).singleElement().satisfies(obstacle -> assertThat(obstacle.cause()).contains(cause));
    }

    @ParameterizedTest
    @CsvSource({"shutdown, is closing", "closing, is closing", "pending, is pending",
        "unconfirmed, has not confirmed", "taproot, a taproot channel"})
    void ofARealLnd(String channel, String cause) throws IOException {
        try (LndDatabase database = LndFixture.OBSTACLES.read(folder)) {
            assertOnly(LndFixture.OBSTACLES.channel(LndNode.read(database, "regtest"), channel).obstacles(), cause);
        }
    }

    /** The type, 0x22a, has 3 bytes; the status is at 81, and our funding key's family and index at 182. */
    @ParameterizedTest
    @CsvSource({"0, fd0200, legacy", "0, fd020a, without zero-fee", "0, fd023a, leased or frozen",
        "0, fd026a, leased or frozen", "0, fd0e2a, overlay", "0, fd162a, taproot", "0, fd222a, is unknown",
        "0, fd022b, is unknown", "79, 01, pending", "81, 01, closing", "81, 40, closing", "81, 05, lost data",
        "81, 08, restored", "182, 00000005, family 5", "182, ffffffff, family 4294967295",
        "186, 01000000, index 16777216", "186, 80000000, index 2147483648"})
    void inTheChannelsInfo(int offset, String hex, String cause) throws IOException {
        EditedLnd lnd = new EditedLnd(folder, "anchors-theirs");
        lnd.replace("chan-info-key", offset, hex.length() / 2, hex);
        if (cause.equals("restored")) {
            lnd.bucket.remove("chan-commitment-key\0").remove("chan-commitment-key\1");
        }
        assertOnly(lnd.channel().obstacles(), cause);
        assertThat(lnd.node().canMove()).isFalse();
    }

    /** The last bytes of the four indexes, the two balances and the feerate. */
    @ParameterizedTest
    @ValueSource(ints = {15, 23, 31, 39, 47, 55, 71})
    void commitmentsThatDiffer(int offset) throws IOException {
        EditedLnd lnd = new EditedLnd(folder, "anchors-theirs");
        lnd.replace("chan-commitment-key\1", offset, 1, "ff");
        assertOnly(lnd.channel().obstacles(), "not yet signed and revoked");
    }

    private interface Edit {
        void apply(EditedLnd lnd) throws IOException;
    }

    static Stream<Arguments> edits() {
        return Stream.of(
                edit("not yet signed and revoked", lnd -> lnd.bucket.put("commit-diff-key", Bytes.fromHex("00"))),
                edit("old revocation log", lnd -> lnd.bucket.child("revocation-log-key")),
                edit("closing", lnd -> lnd.replace("chan-info-key", lnd.length("chan-info-key"), 0, "090400000070")),
                edit("channel_ready", lnd ->
                        lnd.replace("revocation-state-key", lnd.length("revocation-state-key") - 33, 33, "")),
                edit("channel_ready", lnd -> lnd.root.child("channelOpeningState")
                        .put(Fields.key(lnd.original.funding()), Bytes.wrap(new byte[10]))));
    }

    private static Arguments edit(String cause, Edit edit) {
        return Arguments.of(cause, edit);
    }

    @ParameterizedTest
    @MethodSource("edits")
    void inOtherRecords(String cause, Edit edit) throws IOException {
        EditedLnd lnd = new EditedLnd(folder, "anchors-theirs");
        edit.apply(lnd);
        assertOnly(lnd.channel().obstacles(), cause);
    }
}
