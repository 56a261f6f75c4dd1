package lnhub.ops.service.backup;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.ChannelBackupApi;
import lnhub.ops.api.Answers;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.ChanBackupExportRequest;
import lnhub.ops.lnrpc.ChanBackupSnapshot;
import lnhub.ops.lnrpc.ChannelBackup;
import lnhub.ops.lnrpc.ChannelBackupSubscription;
import lnhub.ops.lnrpc.ExportChannelBackupRequest;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.RestoreBackupResponse;
import lnhub.ops.lnrpc.RestoreChanBackupRequest;
import lnhub.ops.lnrpc.VerifyChanBackupResponse;

/** Static channel backups. */
public final class BackupService implements RpcService {
    private final ChannelBackupApi backups;
    private final OpenStreams streams;

    public BackupService(ChannelBackupApi backups, OpenStreams streams) {
        this.backups = backups;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getExportChannelBackupMethod(), this::exportChannelBackup);
        rpcs.streaming(LightningGrpc.getExportAllChannelBackupsMethod(), this::exportAllChannelBackups);
        rpcs.streaming(LightningGrpc.getVerifyChanBackupMethod(), this::verifyChanBackup);
        rpcs.streaming(LightningGrpc.getRestoreChannelBackupsMethod(), this::restoreChannelBackups);
        rpcs.streaming(LightningGrpc.getSubscribeChannelBackupsMethod(), this::subscribeChannelBackups);
    }

    private void exportChannelBackup(ExportChannelBackupRequest request, StreamObserver<ChannelBackup> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return backups.backup(Requests.outPoint(request.getChanPoint()));
        }, BackupMessages::single);
    }

    private void exportAllChannelBackups(ChanBackupExportRequest request, StreamObserver<ChanBackupSnapshot> caller) {
        Answers.one(caller, () -> backups.backups(), BackupMessages::snapshot);
    }

    private void verifyChanBackup(ChanBackupSnapshot request, StreamObserver<VerifyChanBackupResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(
                backups.verify(BackupMessages.toVerify(request))), BackupMessages::verified);
    }

    private void restoreChannelBackups(RestoreChanBackupRequest request,
            StreamObserver<RestoreBackupResponse> caller) {
        Answers.one(caller, () -> backups.restore(BackupMessages.toRestore(request)),
                count -> RestoreBackupResponse.newBuilder().setNumRestored(count).build());
    }

    /** Unlike lnd's it begins with what there is: who comes back after a break has missed nothing then. */
    private void subscribeChannelBackups(ChannelBackupSubscription request,
            StreamObserver<ChanBackupSnapshot> caller) {
        streams.<ChannelBackupApi.Backups, ChanBackupSnapshot>open(caller, backups::follow,
                made -> Optional.of(BackupMessages.snapshot(made)));
    }
}
