package lnhub.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.Release;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The golden files pin the bytes of each class; a file for each cluster version pins which classes, versions and enum
 * constants its processes store and send. So whatever is added without {@code since}, or removed, fails here.
 */
class ClusterFormatsTest {
    private static final Path FOLDER = Path.of("src/test/resources/cluster-versions");

    static IntStream versions() {
        return IntStream.rangeClosed(Release.OWN.oldestClusterVersion(), Release.OWN.clusterVersion());
    }

    @ParameterizedTest
    @MethodSource("versions")
    void whileAVersionIsCommittedOnlyItsFormatsAreWritten(int version) throws IOException {
        List<String> written = NodeRegistry.create(new ClusterVersion(version)).written();
        Path file = FOLDER.resolve(version + ".txt");
        if (Boolean.getBoolean("golden.write") && Files.notExists(file)) {
            Files.write(file, written);
        }

        assertThat(written).as("the formats of cluster version %d. If no release has it yet, delete %s and run with"
                + " -Dgolden.write=true; else see ops/guide/recipes.md", version, file)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(file));
    }
}
