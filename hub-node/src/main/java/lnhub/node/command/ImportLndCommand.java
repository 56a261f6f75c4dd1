package lnhub.node.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The steps of moving in from lnd (ops/guide/from-lnd.md). */
@Command(name = "import-lnd", description = "Take over an lnd node with its open channels.",
        synopsisSubcommandLabel = "COMMAND")
final class ImportLndCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(),
                "say which step: " + String.join(", ", spec.subcommands().keySet()));
    }
}
