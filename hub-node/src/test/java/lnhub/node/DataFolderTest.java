package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import lnhub.node.seed.Passphrase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
    @TempDir
    private Path folder;

    private static DataFolder.ProcessId run(Path path) throws IOException {
        try (DataFolder data = DataFolder.open(path)) {
            return data.newProcess();
        }
    }

    /** So a process that was killed is followed at once in its folder, and one that runs is not by a copy of it. */
    @Test
    void eachProcessKnowsWhichOneRanBeforeItInThisFolderButNotInOneThatWasCopied() throws IOException {
        Path original = folder.resolve("original");
        DataFolder.ProcessId first = run(original);
        assertThat(first.past()).isEmpty();
        DataFolder.ProcessId second = run(original);
        assertThat(second.past()).isEqualTo(first.id());
        assertThat(second.id()).isNotEqualTo(first.id());

        Path copy = Files.createDirectory(folder.resolve("copy"));
        for (String file : new String[] {"lock", "process-id"}) {
            Files.copy(original.resolve(file), copy.resolve(file));
        }
        assertThat(run(copy).past()).isEmpty();
        assertThat(run(original).past()).isEqualTo(second.id());
    }

    /** The seed is on a disk that is not mounted, or its own has errors. */
    @Test
    void aSeedThatCannotBeReadIsNeverReplaced() throws IOException {
        Path seed = folder.resolve("seed.txt");
        for (Path target : new Path[] {folder.resolve("away"), seed}) {
            Files.createSymbolicLink(seed, target);
            try (DataFolder data = DataFolder.open(folder)) {
                assertThatThrownBy(() -> data.seed(new SecureRandom(), Passphrase.of(Optional.empty())))
                        .isInstanceOf(IOException.class);
            }
            assertThat(seed).isSymbolicLink();
            Files.delete(seed);
        }
    }
}
