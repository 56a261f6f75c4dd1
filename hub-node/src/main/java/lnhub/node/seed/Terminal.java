package lnhub.node.seed;

import java.io.Console;
import java.util.Optional;

/** Where a person answers questions. */
public interface Terminal {
    /**
     * For a secret, which is not shown.
     *
     * @return the line; empty at the end of the input
     */
    Optional<String> ask(String question);

    /** For what is no secret. */
    default Optional<String> askWithEcho(String question) {
        return ask(question);
    }

    /** That of this process, if its standard input is one. A script avoids questions by redirecting that. */
    static Optional<Terminal> ofProcess() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).map(Terminal::of)
                .or(() -> ShellTerminal.at(ShellTerminal.STANDARD_INPUT));
    }

    /** For a command whose standard input brings data: the terminal that shows its errors. */
    static Optional<Terminal> besideInput() {
        return ShellTerminal.at(ShellTerminal.STANDARD_ERROR);
    }

    private static Terminal of(Console console) {
        return new Terminal() {
            @Override
            public Optional<String> ask(String question) {
                return Optional.ofNullable(console.readPassword("%s", question)).map(String::new);
            }

            @Override
            public Optional<String> askWithEcho(String question) {
                return Optional.ofNullable(console.readLine("%s", question));
            }
        };
    }
}
