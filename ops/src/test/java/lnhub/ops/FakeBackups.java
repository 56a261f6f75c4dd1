package lnhub.ops;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.ChannelBackupApi;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** Backups of the one channel of a {@link FakeNode}. */
public record FakeBackups(FakeNode node) implements ChannelBackupApi {
    /** In the form that backups have. */
    public static final Bytes BACKUP = Bytes.wrap("hubscb1".getBytes(StandardCharsets.US_ASCII));
    /** Of a channel that the node has lost. */
    public static final Bytes LOST = Bytes.fromHex(BACKUP.toHex() + "0000000105");
    /** A channel that cannot be read, among others. */
    public static final String DAMAGED = "0000000109";
    private static final Backup ONE = new Backup(List.of(FakeNode.FUNDING), BACKUP);

    @Override
    public CompletionStage<Backup> backup(OutPoint channel) {
        return channel.equals(FakeNode.FUNDING) ? CompletableFuture.completedFuture(ONE)
                : CompletableFuture.failedFuture(new Refused(Refused.Code.NOT_FOUND, "no channel is there"));
    }

    @Override
    public CompletionStage<Backups> backups() {
        return CompletableFuture.completedFuture(new Backups(List.of(ONE), ONE, 0));
    }

    @Override
    public List<OutPoint> verify(Bytes backup) {
        if (!backup.equals(BACKUP)) {
            throw new Refused(Refused.Code.INVALID_ARGUMENT, "it is damaged");
        }
        return ONE.channels();
    }

    @Override
    public CompletionStage<Integer> restore(List<Bytes> backups) {
        if (backups.getFirst().toHex().contains(DAMAGED)) {
            return CompletableFuture.failedFuture(new Refused(Refused.Code.INVALID_ARGUMENT, "it is damaged"));
        }
        if (backups.getFirst().length() > LOST.length()) {
            return CompletableFuture.failedFuture(new Refused(Refused.Code.FAILED_PRECONDITION,
                    "this node knows every channel of the backup"));
        }
        backups.stream().filter(backup -> !backup.equals(LOST)).forEach(this::verify);
        node.asked.add(backups);
        return CompletableFuture.completedFuture(backups.size());
    }

    @Override
    public Subscription follow(Updates<Backups> updates) {
        updates.next(new Backups(List.of(ONE), ONE, 0));
        return () -> { };
    }

    @Override
    public CompletionStage<Backup> with(Backup all, Bytes earlier) {
        return CompletableFuture.completedFuture(all);
    }

    @Override
    public CompletionStage<Void> keep(Bytes backup) {
        throw new UnsupportedOperationException("no call of the API keeps a backup");
    }
}
