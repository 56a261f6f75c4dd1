package lnhub.node.lnd.store;

import static lnhub.node.lnd.store.Bucket.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What holds on every backend. Before each test a subclass puts {@link Sample} into both of lnd's stores. */
abstract class StoreContract {
    @TempDir
    Path lnddir;

    /** Holds the database as a running lnd does, or throws where lnd would have to wait. */
    abstract AutoCloseable runLnd() throws Exception;

    /** By lnd's own rule, not by {@link LndDatabase}. */
    abstract boolean lndRefuses() throws Exception;

    /** As lnd's migration tool leaves the old database. */
    abstract void migrate() throws Exception;

    LndFolder folder() throws IOException {
        return LndFolder.of(lnddir, Optional.empty(), Optional.empty());
    }

    @Test
    void readingFindsEverythingAndChangesNoFile() throws IOException {
        Map<Path, String> before = Sample.files(lnddir);
        try (LndDatabase database = LndDatabase.read(folder())) {
            assertThat(MemoryBucket.copyOf(database.channels())).isEqualTo(Sample.content());
            assertThat(MemoryBucket.copyOf(database.wallet().orElseThrow())).isEqualTo(Sample.content());
            assertThat(database.disabledBy()).isEmpty();
            assertThatIllegalStateException().isThrownBy(() -> database.disable("a1"));
            assertThatIllegalStateException().isThrownBy(database::enable);
            assertThat(Sample.files(lnddir)).isEqualTo(before);
        }
        assertThat(Sample.files(lnddir)).isEqualTo(before);
    }

    @Test
    void keysComeInUnsignedOrderAndEachIsFound() throws IOException {
        try (LndDatabase database = LndDatabase.read(folder())) {
            Bucket many = database.channels().bucket("many").orElseThrow();
            List<Bytes> keys = new ArrayList<>();
            many.forEach((key, value) -> {
                keys.add(key);
                assertThat(many.get(key)).contains(value);
                assertThat(many.get(key.slice(0, 7))).isEmpty();
            });
            assertThat(keys).isEqualTo(List.copyOf(Sample.content().child("many").values().keySet()));
            assertThat(many.get(Sample.number(-1))).isEmpty();
            assertThat(database.channels().bucketKeys()).isEqualTo(Sample.content().bucketKeys());
        }
    }

    @Test
    void valuesAndBucketsAreToldApart() throws IOException {
        try (LndDatabase database = LndDatabase.read(folder())) {
            Bucket nested = database.channels().bucket("nested").orElseThrow();
            assertThat(nested.get("value")).contains(key("v"));
            assertThat(nested.bucket("value")).isEmpty();
            assertThat(nested.get("a")).isEmpty();
            assertThat(nested.bucket("missing")).isEmpty();
            assertThat(database.channels().bucket("inline").orElseThrow().get("nothing")).contains(Bytes.EMPTY);
        }
    }

    @Test
    void aRunningLndIsRefused() throws Exception {
        try (AutoCloseable _ = runLnd()) {
            assertThatIOException().isThrownBy(() -> LndDatabase.lock(folder()))
                    .withMessageStartingWith("lnd is running");
        }
        LndDatabase.lock(folder()).close();
    }

    @Test
    void theLockKeepsLndAwayUntilItIsClosed() throws Exception {
        try (LndDatabase database = LndDatabase.lock(folder())) {
            assertThat(lndCanStart()).isFalse();
            database.enable();
            assertThat(lndCanStart()).isFalse();
        }
        assertThat(lndCanStart()).isTrue();
    }

    private boolean lndCanStart() {
        try (AutoCloseable _ = runLnd()) {
            return true;
        } catch (Exception waits) {
            return false;
        }
    }

    @Test
    void aDisabledDatabaseIsRefusedByLndAndStillRead() throws Exception {
        try (LndDatabase database = LndDatabase.lock(folder())) {
            Bucket many = database.channels().bucket("many").orElseThrow();
            assertThatIllegalArgumentException().isThrownBy(() -> database.disable("two words"));
            database.disable("a1");
            database.disable("a1");
            assertThat(database.disabledBy()).contains("a1");
            assertThat(MemoryBucket.copyOf(many)).isEqualTo(Sample.content().child("many"));
        }
        assertThat(lndRefuses()).isTrue();
        try (LndDatabase database = LndDatabase.read(folder())) {
            assertThat(database.disabledBy()).contains("a1");
            assertThat(MemoryBucket.copyOf(database.channels()).remove("data-migration-tombstone"))
                    .isEqualTo(Sample.content());
        }
        try (LndDatabase database = LndDatabase.lock(folder())) {
            assertThatIOException().isThrownBy(() -> database.disable("b2")).withMessageContaining("by import a1");
            database.enable();
            database.enable();
            assertThat(database.disabledBy()).isEmpty();
            assertThat(MemoryBucket.copyOf(database.channels())).isEqualTo(Sample.content());
        }
        assertThat(lndRefuses()).isFalse();
    }

    @Test
    void aDatabaseThatLndMigratedIsRefused() throws Exception {
        migrate();
        assertThatIOException().isThrownBy(() -> LndDatabase.read(folder())).withMessageContaining("has a tombstone");
        assertThatIOException().isThrownBy(() -> LndDatabase.lock(folder())).withMessageContaining("has a tombstone");
        assertThat(lndCanStart()).as("the refusal has released the lock").isTrue();
    }
}
