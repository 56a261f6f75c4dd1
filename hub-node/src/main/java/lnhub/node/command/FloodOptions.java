package lnhub.node.command;

import picocli.CommandLine.Option;

/** How large the flood of the demonstration is. */
final class FloodOptions {
    @Option(names = "--payments", defaultValue = "200", paramLabel = "N",
            description = "payments in the flood (default: ${DEFAULT-VALUE})")
    private int payments;
    @Option(names = "--in-flight", defaultValue = "200", paramLabel = "N",
            description = "how many of them at a time (default: ${DEFAULT-VALUE})")
    private int inFlight;

    int payments() {
        return payments;
    }

    int inFlight() {
        return inFlight;
    }
}
