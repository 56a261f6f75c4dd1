package lnhub.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.backup.ChannelBackups;
import lnhub.actors.backup.ChannelBackups.Backup;
import lnhub.actors.backup.ChannelBackups.Backups;
import lnhub.ops.access.DataFiles;
import lnhub.ops.access.ImpatientDisk;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code channel.backup}, where lnd has its own: a backup of all channels of the node, written anew whenever
 * one has come or gone. Every process of a node has one. Channels that the database has never heard of stay in it: that
 * may be a new one, and the file all that is left of them.
 */
final class BackupFile implements Updates<Backups>, AutoCloseable {
    static final String NAME = "channel.backup";
    private static final Logger LOG = LoggerFactory.getLogger(BackupFile.class);
    private static final long RETRY_SECONDS = 30;
    private static final long ANSWER_SECONDS = 60;

    private final Path file;
    private final ImpatientDisk disk = new ImpatientDisk();
    private final ChannelBackups channels;
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor(
            task -> Thread.ofPlatform().daemon().name("channel-backup").unstarted(task));
    private volatile Backups latest;
    private Subscription subscription = () -> { };
    /** How many channels only the file knew when it was last written. */
    private int unknownBefore;
    private boolean failing;
    private Future<?> retry = CompletableFuture.completedFuture(null);

    private BackupFile(Path file, ChannelBackups channels) {
        this.file = file;
        this.channels = channels;
    }

    /** What is in it; empty where it is not there. */
    static Bytes content(Path file) throws IOException {
        return DataFiles.isThere(file) ? Bytes.wrap(Files.readAllBytes(file)) : Bytes.EMPTY;
    }

    /** @param folder of the node's network, which is there */
    static BackupFile keep(Path folder, ChannelBackups channels) {
        BackupFile backup = new BackupFile(folder.resolve(NAME), channels);
        backup.subscription = channels.follow(backup);
        return backup;
    }

    @Override
    public void next(Backups made) {
        latest = made;
        writer.execute(this::write);
    }

    /** Behind what is being written. */
    @Override
    public void whenRead(Runnable next) {
        writer.execute(next);
    }

    @Override
    public void completed() {
        LOG.warn("{} is not kept up to date any more", file);
    }

    @Override
    public void failed(Throwable cause) {
        LOG.warn("{} is not kept up to date any more", file, cause);
    }

    private void write() {
        try {
            Backups made = latest;
            Bytes before = disk.ask(() -> content(file));
            keepUnreadable(before);
            Backup now = before.isEmpty() ? made.all() : channels.with(made.all(), before).toCompletableFuture()
                    .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join();
            if (!now.bytes().equals(before)) {
                disk.write(() -> DataFiles.write(file, now.bytes().unsafeArray(), true));
            }
            channels.written(now);
            tell(made.lost());
            if (failing) {
                LOG.info("{} is up to date again", file);
                failing = false;
            }
        } catch (IOException | RuntimeException failed) {
            failing = true;
            LOG.error("the latest channels are in no backup, and would be lost with the database. It is tried again; "
                    + "until then copy what \"hub exportchanbackup --all\" gives: {}", failed.toString());
            retry.cancel(false);
            retry = writer.schedule(this::write, RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** What another seed has sealed, another program made or a disk damaged is not ours to delete. */
    private void keepUnreadable(Bytes before) throws IOException {
        try {
            if (!before.isEmpty()) {
                channels.verify(before);
            }
        } catch (Refused unreadable) {
            // However often it is tried there is one copy.
            Path aside = file.resolveSibling(NAME + "." + Hashes.sha256(before.unsafeArray()).toHex().substring(0, 8));
            LOG.warn("{} is kept as {}: {}", file, aside.getFileName(), unreadable.getMessage());
            disk.write(() -> DataFiles.write(aside, before.unsafeArray(), true));
        }
    }

    private void tell(int unknown) {
        if (unknown > unknownBefore) {
            LOG.warn("{} has {} channels that the database does not know. If that was lost, have the peers close "
                    + "them: hub restorechanbackup --multi_file {}", file, unknown, file);
        }
        unknownBefore = unknown;
    }

    @Override
    public void close() {
        subscription.cancel();
        writer.shutdownNow();
    }
}
