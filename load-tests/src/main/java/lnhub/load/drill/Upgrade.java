package lnhub.load.drill;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import lnhub.load.peer.JournalRows;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.ops.hubrpc.CommitVersionRequest;
import lnhub.ops.hubrpc.CommitVersionResponse;
import lnhub.persistence.kryo.StoredFormatException;

/** An upgrade as ops/guide/upgrading.md has it, with one change of mind: forward, back, forward, and the commit. */
final class Upgrade {
    private final Stage stage;
    private final NextRelease next;
    private final JournalRows journal;

    Upgrade(Stage stage, NextRelease next) {
        this.stage = stage;
        this.next = next;
        this.journal = new JournalRows(stage.cluster().database());
    }

    void run() throws IOException, InterruptedException {
        replaceAll(next.program(), "the next release");
        stage.expect("before the commit the journal has only records of the former release", isReadByFormerRelease());
        replaceAll(HubProcess.Program.own(), "the former release");
        replaceAll(next.program(), "the next release");

        CommitVersionResponse commit = commit();
        stage.note("cluster version " + commit.getClusterVersion() + " is committed");
        stage.expect("the commit raises the version", commit.getClusterVersion() == commit.getPreviousVersion() + 1);
        if (stage.until("the new version of a record to be stored", () -> !isReadByFormerRelease())) {
            stage.note("the journal has records of the next release");
        }
        if (stage.cluster().size() > 1 && stage.until("the new message to arrive", this::areAllGreeted)) {
            stage.note("every process has received the new message");
        }
    }

    private void replaceAll(HubProcess.Program program, String name) throws IOException, InterruptedException {
        for (int i = 0; i < stage.cluster().size(); i++) {
            stage.turnTo(i);
            stage.note("process " + (i + 1) + " is replaced by " + name);
            stage.cluster().install(i, program);
            stage.cluster().retire(i);
            stage.awaitSettled();
            if (i == 0 && stage.cluster().size() > 1) {
                stage.expect("a commit beside the other release is refused", isCommitRefused());
            }
        }
    }

    private CommitVersionResponse commit() {
        return stage.client().hub().commitVersion(CommitVersionRequest.getDefaultInstance());
    }

    private boolean isCommitRefused() {
        try {
            commit();
            return false;
        } catch (StatusRuntimeException refused) {
            return refused.getStatus().getCode() == Status.Code.FAILED_PRECONDITION;
        }
    }

    private boolean isReadByFormerRelease() throws IOException {
        try {
            journal.channels();
            return true;
        } catch (StoredFormatException newer) {
            return false;
        } catch (SQLException refused) {
            throw new IOException("the hub's journal cannot be read", refused);
        }
    }

    private boolean areAllGreeted() throws IOException {
        for (int i = 0; i < stage.cluster().size(); i++) {
            if (!Files.readString(stage.cluster().folder(i).resolve("hub.log")).contains(NextRelease.GREETED)) {
                return false;
            }
        }
        return true;
    }
}
