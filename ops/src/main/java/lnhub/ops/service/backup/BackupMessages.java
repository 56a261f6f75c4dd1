package lnhub.ops.service.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import lnhub.actors.api.ChannelBackupApi.Backup;
import lnhub.actors.api.ChannelBackupApi.Backups;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.ChanBackupSnapshot;
import lnhub.ops.lnrpc.ChannelBackup;
import lnhub.ops.lnrpc.ChannelBackups;
import lnhub.ops.lnrpc.MultiChanBackup;
import lnhub.ops.lnrpc.RestoreChanBackupRequest;
import lnhub.ops.lnrpc.VerifyChanBackupResponse;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** Backups of channels as lnd's messages. A single one and one of all channels have the same form here. */
final class BackupMessages {
    private BackupMessages() {
    }

    static ChannelBackup single(Backup backup) {
        return ChannelBackup.newBuilder().setChanPoint(Messages.channelPoint(backup.channels().getFirst()))
                .setChanBackup(bytes(backup)).build();
    }

    static ChanBackupSnapshot snapshot(Backups made) {
        return ChanBackupSnapshot.newBuilder()
                .setSingleChanBackups(ChannelBackups.newBuilder()
                        .addAllChanBackups(made.single().stream().map(BackupMessages::single).toList()))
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

    /** The names of the channels say nothing that the backup does not. */
    static Bytes toVerify(ChanBackupSnapshot request) {
        Requests.refuse(request);
        List<ChannelBackup> single = request.getSingleChanBackups().getChanBackupsList();
        ByteString multi = request.getMultiChanBackup().getMultiChanBackup();
        if (single.isEmpty() == multi.isEmpty()) {
            throw Requests.invalid("either single_chan_backups or multi_chan_backup must be set, and not both");
        }
        if (single.size() > 1) {
            throw Requests.invalid("single_chan_backups may have one backup at a time, got " + single.size());
        }
        return bytes(multi.isEmpty() ? single.getFirst().getChanBackup() : multi);
    }

    static VerifyChanBackupResponse verified(List<OutPoint> channels) {
        return VerifyChanBackupResponse.newBuilder()
                .addAllChanPoints(channels.stream().map(Messages::outPoint).toList()).build();
    }

    static List<Bytes> toRestore(RestoreChanBackupRequest request) {
        Requests.refuse(request);
        List<ChannelBackup> single = request.getChanBackups().getChanBackupsList();
        if (single.isEmpty() && request.getMultiChanBackup().isEmpty()) {
            throw Requests.invalid("chan_backups or multi_chan_backup must be set");
        }
        return single.isEmpty() ? List.of(bytes(request.getMultiChanBackup()))
                : single.stream().map(backup -> bytes(backup.getChanBackup())).toList();
    }
}
