package lnhub.node.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import lnhub.node.lnd.records.CheckReport;
import lnhub.node.lnd.records.LndNode;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.node.lnd.store.LndFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Says whether an lnd node can be imported, and if not, what to do. */
@Command(name = "check", description = "List lnd's channels as movable, or say what stands in the way. It only reads,"
        + " needs no secret, and works on a copy. It exits with 0 only if all can move.")
final class ImportLndCheck implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private LndOptions lnd;

    @Option(names = "--json", description = "print JSON")
    private boolean json;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    private boolean help;

    @Override
    public Integer call() throws IOException {
        LndFolder folder = lnd.folder();
        LndNode node;
        try (LndDatabase database = LndDatabase.read(folder)) {
            if (database.disabledBy().isPresent()) {
                spec.commandLine().getErr().println("This node has been imported into a hub already. What follows is"
                        + " lnd's state from before that.");
                spec.commandLine().getErr().flush();
            }
            node = LndNode.read(database, folder.network());
        }
        PrintWriter out = spec.commandLine().getOut();
        CheckReport report = new CheckReport(node, folder.settings());
        if (json) {
            out.println(report.json());
        } else {
            report.print(out);
        }
        out.flush();
        return node.canMove() ? ExitCode.OK : ExitCode.SOFTWARE;
    }
}
