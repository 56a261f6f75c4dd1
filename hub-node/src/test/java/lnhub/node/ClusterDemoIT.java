package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import lnhub.node.command.Hub;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The demonstration on several processes, the first of which is killed or stopped in the middle of the payments. */
@Tag("cluster")
@Tag("proof")
@Timeout(1_200)
@Isolated("a process that starves beside another test is taken for dead")
class ClusterDemoIT {
    private static final String SOME_PAYMENTS = "payments: 40 of 400";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theStoryGoesOnWhenAProcessOfTheHubDies(boolean killed) throws Exception {
        Process demo = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Hub.class.getName(),
                "cluster", "--nodes", "2", "--demo", "--payments", "400", "--in-flight", "20")
                .redirectErrorStream(true).start();
        List<String> said = new ArrayList<>();
        try (BufferedReader output = demo.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                said.add(line);
                if (line.contains(SOME_PAYMENTS)) {
                    assertThat(killed ? first(demo).destroyForcibly() : first(demo).destroy()).isTrue();
                }
            }
        } finally {
            demo.destroy();
        }
        String story = String.join("\n", said);
        assertThat(demo.waitFor()).as(story).isZero();
        assertThat(story).contains("a process of the hub ended", "holds to the millisatoshi");
    }

    /** Of the hub's processes; the others are those of PostgreSQL. */
    private static ProcessHandle first(Process demo) {
        return demo.children().filter(process -> process.info().command().orElse("").endsWith("java"))
                .min(Comparator.comparing(process -> process.info().startInstant().orElseThrow())).orElseThrow();
    }
}
