package lnhub.node.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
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

    /** Knows only {@code start}. */
    static CommandLine toStart(RunningNode.Starter nodes) {
        return with(Stream.of(new StartCommand(nodes)));
    }

    /** @param chains for the demonstration. @param bitcoinds for the demonstration on a real bitcoind */
    public static CommandLine commandLine(
            RunningNode.Starter nodes, DemoChain.Starter chains, DemoChain.Starter bitcoinds) {
        return with(Stream.concat(own(nodes, chains, bitcoinds).values().stream().map(Supplier::get),
                Verbs.all().stream()));
    }

    /**
     * Knows only the command that the arguments name, if they name one: to read the options of all takes a second, and
     * a signer's process is to load nothing of the hub.
     */
    static CommandLine forArguments(List<String> arguments, RunningNode.Starter nodes, DemoChain.Starter chains,
            DemoChain.Starter bitcoinds) {
        return Arguments.command(arguments).filter(name -> !name.equals("completion"))
                .flatMap(name -> Optional.ofNullable(own(nodes, chains, bitcoinds).get(name)).map(Supplier::get)
                        .or(() -> Verbs.named(name)))
                .map(command -> with(Stream.of(command))).orElseGet(() -> commandLine(nodes, chains, bitcoinds));
    }

    /** The commands that are not lncli's, by name and in the order of the help. */
    private static Map<String, Supplier<Object>> own(
            RunningNode.Starter nodes, DemoChain.Starter chains, DemoChain.Starter bitcoinds) {
        Map<String, Supplier<Object>> own = new LinkedHashMap<>();
        own.put("start", () -> new StartCommand(nodes));
        own.put("init", () -> new InitCommand());
        own.put("seed", () -> group(new SeedCommand(), List.of(new SeedCommand.Encrypt())));
        own.put("import-lnd", () -> group(new ImportLndCommand(), List.of(new ImportLndCheck(), new ImportLndRun(),
                new ImportLndUndo(), new ImportLndKey(), new ImportLndSweep())));
        own.put("signer", () -> new SignerCommand());
        own.put("demo", () -> new DemoCommand(nodes, chains, bitcoinds));
        own.put("cluster", () -> group(new ClusterCommand(nodes, chains), Verbs.cluster()));
        own.put("lab", () -> new LabCommand());
        own.put("config", () -> group(new ConfigCommand(), List.of(new ConfigCommand.Check())));
        own.put("mine", () -> new MineCommand());
        own.put("completion", () -> new CompletionCommand());
        return own;
    }

    private static CommandLine group(Object command, List<Object> subcommands) {
        CommandLine group = new CommandLine(command);
        subcommands.forEach(group::addSubcommand);
        return group;
    }

    private static CommandLine with(Stream<Object> commands) {
        return Arguments.readAsTyped(group(new HubCommand(), commands.toList()))
                .setExecutionExceptionHandler(HubCommand::failed);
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
