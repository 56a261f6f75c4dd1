package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.ChannelBackupApi;
import lnhub.actors.api.NodeApi;
import lnhub.ops.lnrpc.ChanBackupExportRequest;
import lnhub.ops.lnrpc.ChanBackupSnapshot;
import lnhub.ops.lnrpc.ChannelBackup;
import lnhub.ops.lnrpc.ChannelBackupSubscription;
import lnhub.ops.lnrpc.ExportChannelBackupRequest;
import lnhub.ops.lnrpc.RestoreBackupResponse;
import lnhub.ops.lnrpc.RestoreChanBackupRequest;
import lnhub.ops.lnrpc.VerifyChanBackupResponse;

/** The part of lnd's main service that is about backups of channels. */
abstract class BackupService extends LookupService {
    private final NodeApi node;
    private final OpenStreams streams;

    BackupService(NodeApi node, OpenStreams streams) {
        super(node, streams);
        this.node = node;
        this.streams = streams;
    }

    @Override
    public void exportChannelBackup(ExportChannelBackupRequest request, StreamObserver<ChannelBackup> caller) {
        Answers.one(caller, () -> {
            Requests.refuse(request);
            return node.channelBackups().backup(Requests.outPoint(request.getChanPoint()));
        }, BackupMessages::single);
    }

    @Override
    public void exportAllChannelBackups(ChanBackupExportRequest request, StreamObserver<ChanBackupSnapshot> caller) {
        Answers.one(caller, () -> node.channelBackups().backups(), BackupMessages::snapshot);
    }

    @Override
    public void verifyChanBackup(ChanBackupSnapshot request, StreamObserver<VerifyChanBackupResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(
                node.channelBackups().verify(BackupMessages.toVerify(request))), BackupMessages::verified);
    }

    @Override
    public void restoreChannelBackups(RestoreChanBackupRequest request,
            StreamObserver<RestoreBackupResponse> caller) {
        Answers.one(caller, () -> node.channelBackups().restore(BackupMessages.toRestore(request)),
                count -> RestoreBackupResponse.newBuilder().setNumRestored(count).build());
    }

    /** Unlike lnd's it begins with what there is: who comes back after a break has missed nothing then. */
    @Override
    public void subscribeChannelBackups(ChannelBackupSubscription request,
            StreamObserver<ChanBackupSnapshot> caller) {
        streams.<ChannelBackupApi.Backups, ChanBackupSnapshot>open(caller, node.channelBackups()::follow,
                made -> Optional.of(BackupMessages.snapshot(made)));
    }
}
