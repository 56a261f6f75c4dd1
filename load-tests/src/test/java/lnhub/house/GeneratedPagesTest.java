package lnhub.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.node.command.HubCommand;
import lnhub.ops.metrics.Metric;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The tables that end these pages are made from the code. {@code -Ddocs.write=true} writes them again. */
class GeneratedPagesTest {
    static Stream<Arguments> tables() {
        return Stream.of(
                Arguments.of("commands.md", "| command | purpose |\n|---|---|\n",
                        commands(HubCommand.commandLine(null, null, null), "")),
                Arguments.of("metrics.md", "| metric | labels | meaning |\n|---|---|---|\n", metrics()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("tables")
    void thePageListsWhatTheCodeHas(String page, String heading, String rows) throws IOException {
        Path file = Repository.ROOT.resolve("ops/guide").resolve(page);
        String text = Files.readString(file);
        assertThat(text).contains(heading);
        String expected = text.substring(0, text.indexOf(heading)) + heading + rows;
        if (Boolean.getBoolean("docs.write")) {
            Files.writeString(file, expected);
        }

        assertThat(Files.readString(file)).as("%s; run this test with -Ddocs.write=true", page).isEqualTo(expected);
    }

    /** An alias is a second key for the same command. */
    private static String commands(CommandLine parent, String prefix) {
        return parent.getSubcommands().values().stream().distinct()
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .map(command -> "| `" + prefix + command.getCommandName() + "` | " + summary(command) + " |\n"
                        + commands(command, prefix + command.getCommandName() + " "))
                .collect(Collectors.joining());
    }

    /** The help's first clause. */
    private static String summary(CommandLine command) {
        return String.join(" ", command.getCommandSpec().usageMessage().description()).split("[.;:]( |$)|, and ")[0];
    }

    private static String metrics() {
        return Arrays.stream(Metric.values()).map(metric -> "| `" + metric.title() + "` | "
                + String.join(", ", metric.labels()) + " | " + metric.help() + " |\n").collect(Collectors.joining());
    }
}
