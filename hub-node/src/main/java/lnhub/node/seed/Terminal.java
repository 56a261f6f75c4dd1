package lnhub.node.seed;

import java.io.Console;
import java.util.Optional;

/** Where a person types secrets, which are not shown. */
public interface Terminal {
    /** @return the line; empty at the end of the input */
    Optional<String> ask(String question);

    /** That of this process, if its standard input and output are one. */
    static Optional<Terminal> ofProcess() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).map(console ->
                question -> Optional.ofNullable(console.readPassword("%s", question)).map(String::new));
    }
}
