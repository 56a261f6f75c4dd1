package lnhub.ops.command;

import lnhub.ops.hubrpc.CommitVersionRequest;
import lnhub.ops.hubrpc.CommitVersionResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** The last step of an upgrade. */
@Command(name = "commit-version", description = "End an upgrade, once all processes run the new release: they begin to"
        + " write its formats, and the older release cannot start any more.")
final class CommitVersion extends Verb {
    @Option(names = "--json", description = "print it as JSON")
    private boolean json;

    @Override
    int ask(NodeClient node) {
        CommitVersionResponse answer = node.hub().commitVersion(CommitVersionRequest.getDefaultInstance());
        if (json) {
            return print(answer);
        }
        line(answer.getPreviousVersion() == answer.getClusterVersion()
                ? "Nothing to commit: the processes and the database have cluster version %d."
                : "Cluster version %d is committed. Older releases cannot start on this database any more.",
                answer.getClusterVersion());
        return ExitCode.OK;
    }

    @Override
    String beforeRepeating() {
        return "repeat it, which is safe";
    }
}
