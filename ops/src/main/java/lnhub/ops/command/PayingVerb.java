package lnhub.ops.command;

import java.util.UUID;
import picocli.CommandLine.Option;

/** Pays on chain under a name, so that whoever has got no answer can ask again. */
abstract class PayingVerb extends Verb {
    @Option(names = "--request-id", paramLabel = "ID", description = "your name for this payment: repeated with the"
            + " same one the command finds the first payment and makes no second (default: a new one)",
            converter = Arguments.Verbatim.class)
    private String requestId = UUID.randomUUID().toString();

    @Override
    final String beforeRepeating() {
        return "repeat it with --request-id " + requestId + ", which does not pay twice";
    }

    /** Said before it is used: who is interrupted hears nothing more. */
    final String requestId() {
        if (requestId.isBlank()) {
            throw wrong("--request-id is empty: repeated like that the command would pay again");
        }
        progress("should this be interrupted, " + beforeRepeating());
        return requestId;
    }
}
