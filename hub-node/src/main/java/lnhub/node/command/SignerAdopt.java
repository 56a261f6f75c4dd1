package lnhub.node.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import lnhub.node.config.NodeConfig;
import lnhub.node.seed.LndKeyFile;
import lnhub.node.seed.SeedFile;
import lnhub.node.signersetup.Adoption;
import lnhub.node.signersetup.SignerFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs on a machine of the hub; {@link Adoption} does the writing. */
@Command(name = "adopt", description = "Hand a stopped node's seed and open channels to a new signer. It makes the"
        + " signer's folder, removes the seed from the hub's, and can be repeated.")
final class SignerAdopt implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private NodeFolderOptions hub;

    @Mixin
    private NewSignerOptions signer;

    @Option(names = "--signer-folder", required = true, paramLabel = "FOLDER", description = "the new folder; a"
            + " signer.conf that is there already is used")
    private Path folder;

    @Override
    public Integer call() throws IOException, InterruptedException, GeneralSecurityException {
        Path settings = hub.settingsFile().filter(Files::isRegularFile).orElseThrow(() ->
                new IOException("name the file with the node's settings with --config"));
        NodeConfig config = hub.config();
        NodeConfig.Chain chain = config.chain();
        Adoption adoption = new Adoption(config, hub.raw(), settings, new SignerFolder(folder), signer.settings(
                config.network(), chain.rpcUrl().toString(), chain.cookieFile().map(Path::toString).orElse(""),
                chain.user(), config.passphraseFile()));
        PrintWriter out = spec.commandLine().getOut();
        try {
            if (adoption.isComplete()) {
                out.println("This node has a signer already, and " + config.dataFolder() + " has no seed.");
            } else {
                out.println("The signer has adopted " + adoption.run(hub.seed()) + " channels.");
                explainNext(out, adoption);
            }
        } catch (SQLException failed) {
            throw new IOException("a database has failed; repeat the command: " + failed.getMessage());
        }
        out.flush();
        return ExitCode.OK;
    }

    private static void explainNext(PrintWriter out, Adoption adoption) {
        SignerFolder signer = adoption.signer();
        if (adoption.hub().cluster().enabled()) {
            out.printf("""

                    Before any other process starts: delete %s and %s from its data folder, copy the
                    files of %s there, and give it hub.signer.address as in %s.
                    """, SeedFile.NAME, LndKeyFile.NAME, signer.forHub(), adoption.hubSettings());
        }
        out.printf("""

                1. Move %s to the signer's machine. It has the seed: leave no copy here, nor in backups.
                2. Look through its signer.conf: the budgets, and its own bitcoind, for now the hub's.
                3. Run "hub signer start --config signer.conf" there, and start the hub.

                To go back: stop both, copy %s (and %s) into the hub's folders, and remove
                hub.signer.address. Then delete the signer's database: its state is stale, and a signer on it could
                sign a revoked commitment. To adopt again, use a new folder and an empty database.
                """, signer.path(), SeedFile.NAME, LndKeyFile.NAME);
    }
}
