package lnhub.persistence.journal;

import akka.persistence.SnapshotMetadata;
import akka.persistence.jdbc.config.SnapshotConfig;
import akka.persistence.jdbc.snapshot.dao.DefaultSnapshotDao;
import akka.serialization.Serialization;
import akka.stream.Materializer;
import java.util.Optional;
import java.util.function.Supplier;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;
import slick.jdbc.JdbcBackend;
import slick.jdbc.JdbcProfile;

/** The snapshots' way to the database, on which none comes from a replaced process. {@code journal.conf} names it. */
public final class FencedSnapshots extends DefaultSnapshotDao {
    private final JdbcBackend.DatabaseDef database;
    private final ExecutionContext threads;
    private final Optional<LatestDatabase> latest;
    private final LastRead lastRead;

    /** Called by the plugin. */
    public FencedSnapshots(JdbcBackend.DatabaseDef database, JdbcProfile profile, SnapshotConfig config,
            Serialization serialization, ExecutionContext threads, Materializer streams) {
        super(database, profile, config, serialization, threads, streams);
        this.database = database;
        this.threads = threads;
        this.latest = serialization.system().settings().setup().get(LatestDatabase.class);
        this.lastRead = LastRead.in(serialization.system());
    }

    /**
     * A snapshot is dated just before this. Whoever was frozen until then is not listed any more; of one that freezes
     * later the database sees that its snapshot is older than the successor's event.
     * Akka also takes one of whoever was read from many events, and deletes nothing for it. Of a channel that is left
     * out: a standby may lack the last event, and the snapshot would stand for what another host writes instead.
     */
    @Override
    public Future<BoxedUnit> save(SnapshotMetadata metadata, Object snapshot) {
        return lastRead.isUnconfirmed(metadata.persistenceId()) ? Future.unit()
                : ifLatest(() -> super.save(metadata, snapshot));
    }

    /** Akka deletes the number of a snapshot that was refused. That may be the successor's. */
    @Override
    public Future<BoxedUnit> delete(String id, long number) {
        return ifLatest(() -> super.delete(id, number));
    }

    private Future<BoxedUnit> ifLatest(Supplier<Future<BoxedUnit>> write) {
        return latest.isEmpty() ? write.get()
                : latest.get().ifLatest(database, write).flatMap(_ -> write.get(), threads);
    }
}
