package lnhub.node.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import lnhub.node.DataFolder;
import lnhub.node.config.NodeConfig;
import lnhub.node.config.SignerConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What can be done with a file of settings without running a node. */
@Command(name = "config", description = "Look at a file of settings without running a node.",
        synopsisSubcommandLabel = "COMMAND")
final class ConfigCommand implements Runnable {
    @Spec
    private CommandSpec spec;
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "say what to do with it: check FILE");
    }

    /** What it cannot read it says as "hub start" does, with exit status 1. */
    @Command(name = "check", description = "Say whether a node would start with it, or which setting is wrong, where it"
            + " stands and what is allowed.")
    static final class Check implements Callable<Integer> {
        @Spec
        private CommandSpec spec;
        @Parameters(paramLabel = "FILE", description = "the node's settings, in HOCON")
        private Path file;
        @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
        private boolean help;

        @Override
        public Integer call() throws IOException {
            NodeConfig config = NodeConfig.of(NodeConfig.read(file));
            config.warnings().forEach(warning -> spec.commandLine().getErr().println("warning: " + warning));
            List<String> faults = new ArrayList<>();
            // No fault at a start, which waits for a bitcoind that starts at the same time.
            config.chain().cookieFile().filter(cookie -> !Files.isReadable(cookie)).ifPresent(cookie -> faults.add(
                    "hub.chain.cookie-file " + cookie + " is missing or cannot be read: bitcoind writes it while it"
                            + " runs, in the folder of its network"));
            config.passphraseFile().filter(secret -> !Files.isReadable(secret)).ifPresent(secret -> faults.add(
                    "hub.seed.passphrase-file " + secret + " is missing or cannot be read"));
            config.signer().map(SignerConfig::tls).stream()
                    .flatMap(tls -> Stream.of(tls.certificate(), tls.key(), tls.ca()))
                    .filter(pem -> !Files.isReadable(pem))
                    .forEach(pem -> faults.add(pem + " (hub.signer.tls) is missing or cannot be read"));
            if (!faults.isEmpty()) {
                throw new IllegalArgumentException(String.join("\n", faults));
            }
            if (config.signer().isPresent()) {
                DataFolder.requireOnlyHubKeys(config.dataFolder());
            }
            spec.commandLine().getOut().println(file + " is right: " + config.alias() + " on " + config.network()
                    + ", with its data in " + config.dataFolder());
            spec.commandLine().getOut().flush();
            return ExitCode.OK;
        }
    }
}
