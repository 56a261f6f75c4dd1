package lnhub.load.drill;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import lnhub.load.peer.JournalRows;
import lnhub.node.NodeFile;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.CommitVersionRequest;
import lnhub.ops.hubrpc.CommitVersionResponse;
import lnhub.ops.hubrpc.ListFeesRequest;
import lnhub.ops.hubrpc.PendingClaimsRequest;
import lnhub.ops.lnrpc.ClosedChannelsRequest;
import lnhub.ops.lnrpc.FeeReportRequest;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListPeersRequest;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.lnrpc.WalletBalanceRequest;

/** An upgrade as ops/guide/upgrading.md has it, with one change of mind: forward, back, forward, and the commit. */
final class Upgrade {
    /** In a log, each means that a record or a message could not be written or read. */
    private static final List<String> FORMAT_ERRORS = List.of("StoredFormatException", "NotSerializableException",
            "Failed to serialize", "Failed to deserialize");

    private final Stage stage;
    private final Releases releases;
    private final JournalRows journal;

    Upgrade(Stage stage, Releases releases) {
        this.stage = stage;
        this.releases = releases;
        this.journal = new JournalRows(stage.cluster().database());
    }

    void run() throws IOException, InterruptedException {
        replaceAll(releases.next(), "the next release");
        stage.expect("before the commit the journal has only records of the former release", isJournalReadByFormer());
        replaceAll(releases.former(), "the former release");
        replaceAll(releases.next(), "the next release");

        CommitVersionResponse commit = commit();
        stage.note("cluster version " + commit.getClusterVersion() + " is committed");
        stage.expect("the commit raises the version to that of the next release",
                commit.getClusterVersion() - commit.getPreviousVersion() == (releases.raisesClusterVersion() ? 1 : 0));
        askEveryProcess();
        stage.awaitPayments("payments settle over every channel");
        releases.awaitNewFormats(this, stage);
        for (int i = 0; i < stage.cluster().size(); i++) {
            stage.expect("process " + (i + 1) + " could write and read every record and message",
                    FORMAT_ERRORS.stream().noneMatch(log(i)::contains));
        }
    }

    private void replaceAll(HubProcess.Program program, String name) throws IOException, InterruptedException {
        for (int i = 0; i < stage.cluster().size(); i++) {
            stage.turnTo(i);
            stage.note("process " + (i + 1) + " is replaced by " + name);
            stage.cluster().install(i, program);
            stage.cluster().retire(i);
            stage.awaitSettled();
            askEveryProcess();
            if (i == 0 && stage.cluster().size() > 1 && releases.raisesClusterVersion()) {
                stage.expect("a commit beside the other release is refused", isCommitRefused());
            }
        }
    }

    /** These calls use messages between processes and stored records that a forward does not. */
    private void askEveryProcess() throws IOException, InterruptedException {
        for (NodeFile process : stage.cluster().running()) {
            stage.until("the process at " + process.grpc() + " to answer", () -> answers(stage.client(process)));
        }
    }

    private boolean answers(NodeClient client) {
        try {
            client.lightning().listChannels(ListChannelsRequest.getDefaultInstance());
            client.lightning().pendingChannels(PendingChannelsRequest.getDefaultInstance());
            client.lightning().closedChannels(ClosedChannelsRequest.getDefaultInstance());
            client.lightning().listPeers(ListPeersRequest.getDefaultInstance());
            client.lightning().walletBalance(WalletBalanceRequest.getDefaultInstance());
            client.lightning().feeReport(FeeReportRequest.getDefaultInstance());
            client.lightning().addInvoice(Invoice.newBuilder().setValue(1).setPrivate(true).build());
            client.lightning().listInvoices(ListInvoiceRequest.getDefaultInstance());
            client.hub().pendingClaims(PendingClaimsRequest.getDefaultInstance());
            client.fees().listFees(ListFeesRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException notNow) {
            return false;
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

    boolean isJournalReadByFormer() throws IOException {
        try {
            return journal.allMatch(releases::isReadByFormer);
        } catch (SQLException refused) {
            throw new IOException("the hub's journal cannot be read", refused);
        }
    }

    /** Of all starts of one process. */
    String log(int index) throws IOException {
        return Files.readString(stage.cluster().folder(index).resolve("hub.log"));
    }
}
