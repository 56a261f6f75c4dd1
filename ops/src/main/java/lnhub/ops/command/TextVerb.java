package lnhub.ops.command;

import com.google.protobuf.Message;
import java.util.function.Function;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Prints text for people, or JSON. */
abstract class TextVerb extends Verb {
    @Option(names = "--json", description = "print it as JSON")
    private boolean json;

    abstract int answer(NodeClient node);

    /** Options of a command do not reach its subcommand, which would then ask another node than was meant. */
    @Override
    final int ask(NodeClient node) {
        CommandSpec parent = spec().parent();
        if (parent != null && parent.userObject() instanceof TextVerb
                && !parent.commandLine().getParseResult().matchedOptions().isEmpty()) {
            throw wrong("put the options after \"" + spec().name() + "\"");
        }
        return answer(node);
    }

    final boolean wantsJson() {
        return json;
    }

    final <T extends Message> int show(T answer, Function<T, String> text) {
        if (json) {
            return print(answer);
        }
        text.apply(answer).lines().forEach(one -> line("%s", one.stripTrailing()));
        return ExitCode.OK;
    }
}
