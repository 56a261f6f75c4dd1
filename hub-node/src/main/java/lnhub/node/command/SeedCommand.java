package lnhub.node.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import lnhub.node.DataFolder;
import lnhub.node.seed.SeedFile;
import lnhub.node.seed.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What can be done with the seed's file. */
@Command(name = "seed", description = "Look after the seed in a data folder.", synopsisSubcommandLabel = "COMMAND")
final class SeedCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "say what to do with it: encrypt");
    }

    /** Takes no lock: a process reads its seed only when it starts. */
    @Command(name = "encrypt", description = "Encrypt seed.txt with a passphrase, which every later start needs. The"
            + " node may be running. Write the words down first: no command shows them afterwards.")
    static final class Encrypt implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Mixin
        private SeedOptions options;

        @Override
        public Integer call() throws IOException {
            Path file = options.folder().resolve(SeedFile.NAME);
            DataFolder.requireNoSigner(options.folder());
            if (!DataFolder.hasSeed(options.folder())) {
                throw new IOException(file + " does not exist: say with --data-folder where the node's data are");
            }
            SeedFile plain = SeedFile.read(file);
            if (plain.isEncrypted()) {
                throw new IOException(file + " is encrypted already");
            }
            String secret = options.passphrase(Terminal::ofProcess).toEncrypt().orElseThrow(() -> new IOException(
                    "there is no passphrase, and nothing was changed: type one, or give --passphrase-file"));
            // Root may do this for a service, which has to read the file at its next start.
            plain.encrypted(secret, new SecureRandom()).replace(file);
            PrintWriter out = spec.commandLine().getOut();
            out.println(file + " is encrypted. Every start needs the passphrase now: from hub.seed.passphrase-file,");
            out.println("the systemd credential seed-passphrase, or the terminal. Copies of the file are still plain.");
            out.flush();
            return ExitCode.OK;
        }
    }
}
