package lnhub.node.command;

import java.io.IOException;
import java.io.PrintWriter;
import lnhub.node.Build;
import lnhub.node.RunningNode;
import lnhub.node.sandbox.demo.DemoChain;
import lnhub.ops.command.Arguments;
import lnhub.ops.command.Verbs;
import lnhub.persistence.tables.Release;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line. Exit status 0: done; 1: it failed; 2: the command line was wrong. */
@Command(name = "hub", description = "A Lightning routing hub: run one, try one out, or talk to one that runs.",
        synopsisSubcommandLabel = "COMMAND", commandListHeading = "%nCommands:%n")
public final class HubCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    @Option(names = {"-V", "--version"}, description = "show the version and commit of this program")
    private boolean version;

    private HubCommand() {
    }

    /** Knows only {@code start}: to read the options of all commands takes up to a second, and payments wait. */
    static CommandLine toStart(RunningNode.Starter nodes) {
        return Arguments.readAsTyped(new CommandLine(new HubCommand()).addSubcommand(new StartCommand(nodes)))
                .setExecutionExceptionHandler(HubCommand::failed);
    }

    /** Knows only {@code signer}, so that a signer's process loads nothing of the hub. */
    static CommandLine ofSigner() {
        return Arguments.readAsTyped(new CommandLine(new HubCommand()).addSubcommand(new SignerCommand()))
                .setExecutionExceptionHandler(HubCommand::failed);
    }

    /** @param chains for the demonstration. @param bitcoinds for the demonstration on a real bitcoind */
    public static CommandLine commandLine(
            RunningNode.Starter nodes, DemoChain.Starter chains, DemoChain.Starter bitcoinds) {
        CommandLine cluster = new CommandLine(new ClusterCommand(nodes, chains));
        Verbs.cluster().forEach(cluster::addSubcommand);
        CommandLine importLnd = new CommandLine(new ImportLndCommand());
        importLnd.addSubcommand(new ImportLndCheck());
        importLnd.addSubcommand(new ImportLndRun());
        importLnd.addSubcommand(new ImportLndUndo());
        importLnd.addSubcommand(new ImportLndKey());
        importLnd.addSubcommand(new ImportLndSweep());
        CommandLine hub = toStart(nodes)
                .addSubcommand(new InitCommand())
                .addSubcommand(new CommandLine(new SeedCommand()).addSubcommand(new SeedCommand.Encrypt()))
                .addSubcommand(importLnd)
                .addSubcommand(new SignerCommand())
                .addSubcommand(new DemoCommand(nodes, chains, bitcoinds))
                .addSubcommand(cluster)
                .addSubcommand(new LabCommand())
                .addSubcommand(new CommandLine(new ConfigCommand()).addSubcommand(new ConfigCommand.Check()))
                .addSubcommand(new MineCommand())
                .addSubcommand(new CompletionCommand());
        Verbs.all().forEach(hub::addSubcommand);
        return Arguments.readAsTyped(hub).setExecutionExceptionHandler(HubCommand::failed);
    }

    /** One line for what the user can mend; everything for what only we can. */
    private static int failed(Exception e, CommandLine command, CommandLine.ParseResult parsed) {
        PrintWriter err = command.getErr();
        if (e instanceof IllegalArgumentException || e instanceof IOException) {
            err.println(Reason.of(e));
        } else {
            e.printStackTrace(err);
        }
        err.flush();
        return ExitCode.SOFTWARE;
    }

    @Override
    public void run() {
        if (!version) {
            throw new ParameterException(spec.commandLine(), "a command is missing");
        }
        spec.commandLine().getOut().println("hub " + Build.text() + ", cluster version "
                + Release.OWN.clusterVersion());
        spec.commandLine().getOut().flush();
    }
}
