package lnhub.node.signer.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import lnhub.node.signer.codec.Samples;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/** What a signer has stored stays readable. {@code -Dgolden.write=true} writes the file of a new format. */
class LogRecordTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/signer-format-" + LogRecord.FORMAT + ".txt");

    @Test
    void theStoredFormatHasNotChanged() throws IOException {
        byte[] sample = LogRecord.CODEC.encode(new LogRecord(
                Samples.of(Row.class).stream().map(LogRecord.ROW::encode).map(Bytes::wrap).toList()));
        String now = LogRecord.CODEC.shape() + LogRecord.ROW.shape() + "sha256 of a sample: "
                + Hashes.sha256(sample).toHex() + "\n";
        if (Boolean.getBoolean("golden.write") && !Files.exists(GOLDEN)) {
            Files.createDirectories(GOLDEN.getParent());
            Files.writeString(GOLDEN, now);
        }

        assertThat(now).as("A released format needs a new LogRecord.FORMAT, and a way to read the old one. For one that"
                + " was never released, delete %s and run with -Dgolden.write=true", GOLDEN)
                .isEqualTo(Files.readString(GOLDEN));
    }
}
