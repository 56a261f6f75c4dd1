package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import lnhub.actors.api.Refused;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptBackupTest {
    private static final Bytes CHANNELS = Bytes.wrap(new byte[] {1, 2, 3});

    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve(BackupFile.NAME);
    }

    /** A folder of that name cannot be read either. */
    private void fail() throws IOException {
        Files.deleteIfExists(file());
        Files.createDirectory(file());
        Files.createFile(file().resolve("something"));
    }

    /** A backup without its channels would be put in the place of one that has them. */
    @Test
    void whatWasNeverReadIsNotTakenForNothing() throws Exception {
        fail();
        KeptBackup kept = new KeptBackup(folder);
        assertThatThrownBy(kept::get).isInstanceOf(Refused.class).hasMessageContaining("move the file away");
        Files.move(file(), folder.resolve("aside"));
        assertThat(kept.get()).isEqualTo(Bytes.EMPTY);
    }

    @Test
    void aDiskThatFailsLaterTakesNothingAway() throws Exception {
        Files.write(file(), CHANNELS.unsafeArray());
        KeptBackup kept = new KeptBackup(folder);
        assertThat(kept.get()).isEqualTo(CHANNELS);
        fail();
        assertThat(kept.get()).isEqualTo(CHANNELS);
    }
}
