package lnhub.ops.command;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import lnhub.ops.access.DataFiles;
import lnhub.ops.json.MessageJson;
import lnhub.protocol.units.VisibleText;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** One of lncli's verbs that needs no node, and what it shares with those that do. */
abstract class LocalVerb implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    /** @return the exit status */
    @Override
    public abstract Integer call() throws IOException;

    final CommandSpec spec() {
        return spec;
    }

    /** An object of texts, numbers and lists of texts. */
    final int print(Map<String, ?> answer) {
        spec.commandLine().getOut().println(MessageJson.lncli(answer));
        return ExitCode.OK;
    }

    /** For people, with the format and arguments of {@link String#format}. */
    final void line(String format, Object... values) {
        Stream.of(String.format(Locale.ROOT, format, values).split("\\r?\\n", -1)).map(VisibleText::escape)
                .forEach(spec.commandLine().getOut()::println);
    }

    /** What is said to a person while waiting; not part of the answer. One line, which may quote a peer. */
    final void progress(String text) {
        spec.commandLine().getErr().println(VisibleText.escape(text));
    }

    /** The command line is wrong; picocli shows the text and the usage. */
    final ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    final ByteString bytes(String name, String hex) {
        try {
            return ByteString.copyFrom(HexFormat.of().parseHex(hex));
        } catch (IllegalArgumentException e) {
            throw wrong(name + " must be hexadecimal, got " + hex);
        }
    }

    /** @param time in seconds, or as Go writes it */
    final int seconds(String name, String time) {
        try {
            return Math.toIntExact(Duration.parse("PT" + time + (time.matches("[0-9]+") ? "s" : "")).toSeconds());
        } catch (DateTimeException | ArithmeticException unreadable) {
            throw wrong(name + " must be a time such as 90, 90s or 5m, got " + time);
        }
    }

    /** The first that was given. lncli takes many values either as an argument or as a flag. */
    final <T> T either(T argument, T flag, String name) {
        if (argument == null && flag == null) {
            throw wrong(name + " is missing");
        }
        return argument != null ? argument : flag;
    }

    /**
     * Writes a file; a terminal, or what else is none, is written to as it is.
     *
     * @param secret only the owner may read it
     * @return the exit status
     */
    final int save(Path file, byte[] content, boolean secret) {
        try {
            if (Files.exists(file) && !Files.isRegularFile(file)) {
                Files.write(file, content);
            } else {
                DataFiles.write(file, content, secret);
            }
            return ExitCode.OK;
        } catch (IOException e) {
            progress(e.getMessage());
            return ExitCode.SOFTWARE;
        }
    }
}
