package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder and its files as the usual umask leaves them: a seed that was typed in, H2's file, the lock. */
class OtherUsersTest {
    @ParameterizedTest
    @ValueSource(strings = {"seed.txt", "hub.mv.db", "lock"})
    void cannotOpen(String name, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("seed.txt"), "words");
        Files.createFile(folder.resolve("hub.mv.db"));
        Files.createFile(folder.resolve("lock"));
        Path file = Files.setPosixFilePermissions(folder.resolve(name), PosixFilePermissions.fromString("rw-r--r--"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));

        try (DataFolder data = DataFolder.open(folder)) {
            data.shutJournal();
            assertThat(Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE)
                    && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ))
                    .as("whether every user can read %s", name).isFalse();
        }
    }
}
