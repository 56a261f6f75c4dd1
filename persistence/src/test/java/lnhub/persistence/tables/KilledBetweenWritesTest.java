package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import lnhub.persistence.journal.JournalConfig;
import org.h2.mvstore.MVStore;
import org.h2.store.fs.FakeFileChannel;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A killed process leaves the embedded database's file as its last write has left it. Real kills hardly ever hit the
 * moment between two writes of one commit, so here the file is read after each of them, as the next start would.
 */
@Tag("ci")
@ResourceLock(KilledBetweenWritesTest.WRITES)
class KilledBetweenWritesTest {
    /** One test at a time hears of writes. */
    static final String WRITES = "watched writes";
    private static final String URL = "akka-persistence-jdbc.shared-databases.slick.db.url";
    private static final String WATCHED = "watched";
    private static final int COMMITS = 600;
    private static final int ROWS = 40;

    static volatile Runnable afterWrite = () -> { };

    @TempDir
    private Path folder;
    private long confirmed;
    private final List<String> losses = new ArrayList<>();

    @AfterEach
    void stopWatching() {
        afterWrite = () -> { };
    }

    @Test
    void whatWasConfirmedIsThereAfterEachWrite() throws SQLException {
        try (HikariDataSource database = watched(folder); Connection connection = database.getConnection()) {
            Sql.update(connection, "CREATE TABLE events (n INT PRIMARY KEY, event VARBINARY)");
            MVStore store = Dialect.store(connection);
            // As in a quiet hub, where that time has passed before each commit.
            store.setRetentionTime(0);
            afterWrite = this::startAgain;
            Random random = new Random(1);
            for (int n = 0; n < COMMITS; n++) {
                Sql.update(connection, "MERGE INTO events VALUES (?, ?)", random.nextInt(ROWS),
                        new byte[random.nextInt(200)]);
                confirmed = store.getCurrentVersion();
                if (n % 3 == 0) {
                    Dialect.H2.compact(connection);
                }
            }
            stopWatching();
        }
        assertThat(losses).isEmpty();
    }

    static HikariDataSource watched(Path folder) {
        FilePath.register(new Watched());
        Config config = JournalConfig.h2(folder);
        String url = config.getString(URL).replace(":retry:", ":" + WATCHED + ":");
        return JournalConfig.dataSource(config.withValue(URL, ConfigValueFactory.fromAnyRef(url)), 1);
    }

    private void startAgain() {
        MVStore found = new MVStore.Builder().fileName(WATCHED + ":" + folder.resolve("hub.mv.db")).readOnly().open();
        if (found.getCurrentVersion() < confirmed) {
            losses.add("commit " + confirmed + " was confirmed, and " + found.getCurrentVersion() + " is found");
        }
        found.closeImmediately();
    }

    /** H2 makes one for each file. */
    public static final class Watched extends FilePathWrapper {
        @Override
        public String getScheme() {
            return WATCHED;
        }

        @Override
        public FileChannel open(String mode) throws IOException {
            return new WatchedFile(getBase().open(mode));
        }
    }

    private static final class WatchedFile extends FileBaseDefault {
        private final FileChannel file;

        WatchedFile(FileChannel file) {
            this.file = file;
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            return file.read(into, position);
        }

        @Override
        public int write(ByteBuffer from, long position) throws IOException {
            int written = file.write(from, position);
            afterWrite.run();
            return written;
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            file.truncate(size);
            afterWrite.run();
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        /** A dead process holds no lock. */
        @Override
        public FileLock tryLock(long position, long size, boolean shared) {
            return new FileLock(FakeFileChannel.INSTANCE, position, size, shared) {
                @Override
                public boolean isValid() {
                    return true;
                }

                @Override
                public void release() {
                }
            };
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
