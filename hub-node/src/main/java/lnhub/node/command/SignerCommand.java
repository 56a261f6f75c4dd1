package lnhub.node.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The validating signer's commands. All of them run on the signer's machine, but for adopt. */
@Command(name = "signer", description = "Run a validating signer, which keeps the seed away from the hub.",
        synopsisSubcommandLabel = "COMMAND", subcommands = {SignerInit.class})
final class SignerCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(),
                "say what to do: " + String.join(", ", spec.subcommands().keySet()));
    }
}
