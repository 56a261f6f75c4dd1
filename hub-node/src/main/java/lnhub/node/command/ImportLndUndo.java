package lnhub.node.command;

import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import lnhub.node.config.NodeConfig;
import lnhub.node.lnd.Handover;
import lnhub.node.lnd.store.LndDatabase;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Needs no secret. */
@Command(name = "undo", description = "Void an import on which no process has started, and give the channels back to"
        + " lnd. It can be repeated.")
final class ImportLndUndo implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private LndOptions lnd;

    @Mixin
    private NodeFolderOptions hub;

    @Override
    public Integer call() throws IOException, InterruptedException {
        NodeConfig config = hub.config();
        if (!Handover.hasDatabase(config)) {
            throw new IOException(hub.folder() + " has no database: name the data folder of the import");
        }
        try (LndDatabase source = LndDatabase.lock(lnd.folder());
                Handover handover = Handover.open(source, config, hub.raw())) {
            spec.commandLine().getOut().println(handover.undo() ? "The import is undone, and lnd can be started again."
                    : "No import has disabled this lnd, and the hub's database has none of its channels.");
            spec.commandLine().getOut().flush();
            return ExitCode.OK;
        } catch (SQLException failed) {
            throw new IOException("the hub's database has failed; repeat the command: " + failed.getMessage());
        }
    }
}
