package lnhub.ops.service.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.backup.ChannelBackups.Backup;
import lnhub.actors.backup.ChannelBackups.Backups;
import lnhub.actors.rpc.BackupCalls;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.ChanBackupExportRequest;
import lnhub.ops.lnrpc.ChanBackupSnapshot;
import lnhub.ops.lnrpc.ChannelBackup;
import lnhub.ops.lnrpc.ChannelBackupSubscription;
import lnhub.ops.lnrpc.ChannelBackups;
import lnhub.ops.lnrpc.ExportChannelBackupRequest;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.MultiChanBackup;
import lnhub.ops.lnrpc.RestoreBackupResponse;
import lnhub.ops.lnrpc.RestoreChanBackupRequest;
import lnhub.ops.lnrpc.VerifyChanBackupResponse;
import lnhub.protocol.units.Bytes;

/** Static channel backups. One of a single channel and one of all channels have the same format here. */
public record BackupService(BackupCalls backups, OpenStreams streams) implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getExportChannelBackupMethod(), this::exportChannelBackup);
        rpcs.unary(LightningGrpc.getExportAllChannelBackupsMethod(), this::exportAllChannelBackups);
        rpcs.immediate(LightningGrpc.getVerifyChanBackupMethod(), this::verifyChanBackup);
        rpcs.unary(LightningGrpc.getRestoreChannelBackupsMethod(), this::restoreChannelBackups);
        rpcs.streaming(LightningGrpc.getSubscribeChannelBackupsMethod(), this::subscribeChannelBackups);
    }

    private CompletionStage<ChannelBackup> exportChannelBackup(ExportChannelBackupRequest request) {
        Requests.refuse(request);
        return backups.backup(Requests.outPoint(request.getChanPoint())).thenApply(BackupService::single);
    }

    private CompletionStage<ChanBackupSnapshot> exportAllChannelBackups(ChanBackupExportRequest request) {
        return backups.backups().thenApply(BackupService::snapshot);
    }

    /** The request's channel points say nothing that the backup does not. */
    private VerifyChanBackupResponse verifyChanBackup(ChanBackupSnapshot request) {
        Requests.refuse(request);
        List<ChannelBackup> single = request.getSingleChanBackups().getChanBackupsList();
        ByteString multi = request.getMultiChanBackup().getMultiChanBackup();
        if (single.isEmpty() == multi.isEmpty()) {
            throw Refusals.invalid("either single_chan_backups or multi_chan_backup must be set, and not both");
        }
        if (single.size() > 1) {
            throw Refusals.invalid("single_chan_backups may have one backup at a time, got " + single.size());
        }
        return VerifyChanBackupResponse.newBuilder().addAllChanPoints(
                backups.verify(bytes(multi.isEmpty() ? single.getFirst().getChanBackup() : multi)).stream()
                        .map(Messages::outPoint).toList()).build();
    }

    private CompletionStage<RestoreBackupResponse> restoreChannelBackups(RestoreChanBackupRequest request) {
        Requests.refuse(request);
        List<ChannelBackup> single = request.getChanBackups().getChanBackupsList();
        if (single.isEmpty() && request.getMultiChanBackup().isEmpty()) {
            throw Refusals.invalid("chan_backups or multi_chan_backup must be set");
        }
        return backups.restore(single.isEmpty() ? List.of(bytes(request.getMultiChanBackup()))
                        : single.stream().map(backup -> bytes(backup.getChanBackup())).toList())
                .thenApply(count -> RestoreBackupResponse.newBuilder().setNumRestored(count).build());
    }

    /** Unlike lnd's it begins with the current backups, so a client that reconnects has missed nothing. */
    private void subscribeChannelBackups(ChannelBackupSubscription request, StreamObserver<ChanBackupSnapshot> caller) {
        streams.<Backups, ChanBackupSnapshot>open(caller, backups::follow, made -> Optional.of(snapshot(made)));
    }

    private static ChannelBackup single(Backup backup) {
        return ChannelBackup.newBuilder().setChanPoint(Messages.channelPoint(backup.channels().getFirst()))
                .setChanBackup(bytes(backup)).build();
    }

    private static ChanBackupSnapshot snapshot(Backups made) {
        return ChanBackupSnapshot.newBuilder()
                .setSingleChanBackups(ChannelBackups.newBuilder()
                        .addAllChanBackups(made.single().stream().map(BackupService::single).toList()))
                .setMultiChanBackup(MultiChanBackup.newBuilder()
                        .addAllChanPoints(made.all().channels().stream().map(Messages::channelPoint).toList())
                        .setMultiChanBackup(bytes(made.all())))
                .build();
    }

    private static ByteString bytes(Backup backup) {
        return UnsafeByteOperations.unsafeWrap(backup.bytes().unsafeArray());
    }

    private static Bytes bytes(ByteString backup) {
        return Bytes.wrap(backup.toByteArray());
    }
}
