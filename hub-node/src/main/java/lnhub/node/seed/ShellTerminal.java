package lnhub.node.seed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The terminal of a process in a pipeline. Java has a console only if both standard input and output are a terminal,
 * and cannot turn the echo off without one. The {@code read} of bash can, and turns it on again after Ctrl-C.
 */
final class ShellTerminal implements Terminal {
    static final int STANDARD_INPUT = 0;
    static final int STANDARD_ERROR = 2;

    /** The answer comes through a pipe. printf is built in, so no command line shows it. */
    private static final String READ = """
            [ -t 0 ] || exec <&2
            [ -t 2 ] || exec 2>&0
            IFS= read "$1" -p "$2" line || exit 1
            [ "$1" = -r ] || echo >&2
            printf %s "$line"
            """;
    private static final Path STAT = Path.of("/proc/self/stat");
    /** Fields after the command's name, see proc_pid_stat(5). */
    private static final int GROUP = 2;
    private static final int FOREGROUND_GROUP = 5;

    private ShellTerminal() {
    }

    /** Empty if that file descriptor is no terminal, or the process runs in the background. */
    static Optional<Terminal> at(int descriptor) {
        try {
            return isInBackground() ? Optional.empty()
                    : bash("[ -t " + descriptor + " ]", "", "").map(_ -> new ShellTerminal());
        } catch (IOException noBash) {
            return Optional.empty();
        }
    }

    /** The kernel would stop it at the first question. */
    private static boolean isInBackground() throws IOException {
        if (!Files.isReadable(STAT)) {
            return false;
        }
        String stat = Files.readString(STAT, StandardCharsets.ISO_8859_1);
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Integer.parseInt(fields[FOREGROUND_GROUP]) > 0 && !fields[FOREGROUND_GROUP].equals(fields[GROUP]);
    }

    @Override
    public Optional<String> ask(String question) {
        return read("-rs", question);
    }

    @Override
    public Optional<String> askWithEcho(String question) {
        return read("-r", question);
    }

    private static Optional<String> read(String options, String question) {
        try {
            return bash(READ, options, question);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed.getMessage(), failed);
        }
    }

    /** @return what the script prints; empty if it fails */
    private static Optional<String> bash(String script, String first, String second) throws IOException {
        Process bash = new ProcessBuilder("bash", "-p", "-c", script, "hub", first, second)
                .redirectInput(Redirect.INHERIT).redirectError(Redirect.INHERIT).start();
        String printed = SeedText.decode("what was typed", bash.getInputStream().readAllBytes());
        return bash.onExit().join().exitValue() == 0 ? Optional.of(printed) : Optional.empty();
    }
}
