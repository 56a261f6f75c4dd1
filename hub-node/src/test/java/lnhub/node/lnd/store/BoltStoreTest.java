package lnhub.node.lnd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** lnd's default backend. */
class BoltStoreTest extends StoreContract {
    private static final int MAGIC = 0xED0CDAED;

    private Path file;

    @BeforeEach
    void makeFolder() throws IOException {
        file = Sample.write(lnddir.resolve("data/graph/regtest/channel.db"), Sample.bolt("sample.db"));
        Sample.write(lnddir.resolve("data/chain/bitcoin/regtest/wallet.db"), Sample.bolt("sample.db"));
    }

    @Override
    AutoCloseable runLnd() throws IOException {
        return Flock.tryLock(file, true).orElseThrow();
    }

    @Override
    boolean lndRefuses() throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return lndRefuses(channel);
        }
    }

    private static boolean lndRefuses(FileChannel channel) throws IOException {
        ByteBuffer metas = ByteBuffer.allocate(2 * Sample.PAGE).order(ByteOrder.LITTLE_ENDIAN);
        channel.read(metas, 0);
        return metas.getInt(16) != MAGIC && metas.getInt(Sample.PAGE + 16) != MAGIC;
    }

    @Override
    void migrate() throws IOException {
        Files.write(file, Sample.bolt("migrated.db"));
    }

    @Test
    void theFileOfARunningLndIsNotRead() throws Exception {
        try (AutoCloseable _ = runLnd()) {
            assertThatIOException().isThrownBy(() -> LndDatabase.read(folder()))
                    .withMessageContainingAll("lnd is running", file.toString(), "use a copy");
        }
    }

    @Test
    void anLndThatWaitedForTheLockFindsItsOpenFileDisabled() throws IOException {
        try (FileChannel ofLnd = FileChannel.open(file)) {
            try (LndDatabase database = LndDatabase.lock(folder())) {
                database.disable("a1");
            }
            assertThat(lndRefuses(ofLnd)).isTrue();
        }
    }

    @Test
    void enablingRestoresEveryByte() throws IOException {
        try (LndDatabase database = LndDatabase.lock(folder())) {
            database.disable("a1");
            database.enable();
        }
        assertThat(file).hasBinaryContent(Sample.bolt("sample.db"));
    }

    /** Both disable and enable pass through this state. The sample's newer meta page is page 1. */
    @Test
    void aKillBetweenTheMetaPagesLeavesTheLatestStateEnabled() throws IOException {
        try (LndDatabase database = LndDatabase.lock(folder())) {
            database.disable("a1");
        }
        byte[] disabled = Files.readAllBytes(file);
        Files.write(file, withPageOf(disabled, 0));
        assertThat(lndRefuses()).isFalse();
        try (LndDatabase database = LndDatabase.lock(folder())) {
            assertThat(database.disabledBy()).isEmpty();
            assertThat(MemoryBucket.copyOf(database.channels())).isEqualTo(Sample.content());
            database.disable("a1");
        }
        assertThat(file).hasBinaryContent(disabled);

        Files.write(file, withPageOf(disabled, 1));
        assertThatIOException().isThrownBy(() -> LndDatabase.read(folder())).withMessageContaining("disagree");
    }

    private static byte[] withPageOf(byte[] other, int page) throws IOException {
        byte[] bytes = Sample.bolt("sample.db");
        System.arraycopy(other, page * Sample.PAGE, bytes, page * Sample.PAGE, Sample.PAGE);
        return bytes;
    }

    @Test
    void aFileThatWasReplacedUnderTheLockIsNoticed() throws IOException {
        try (LndDatabase database = LndDatabase.lock(folder())) {
            Files.move(Files.copy(file, lnddir.resolve("compacted")), file, StandardCopyOption.ATOMIC_MOVE);
            assertThatIOException().isThrownBy(() -> database.disable("a1")).withMessageContaining("has replaced");
        }
    }

    @Test
    void walletAndNativeTablesMayBeMissing() throws IOException {
        Files.delete(lnddir.resolve("data/chain/bitcoin/regtest/wallet.db"));
        try (LndDatabase database = LndDatabase.read(folder())) {
            assertThat(database.wallet()).isEmpty();
            assertThat(database.nativeSql()).isEmpty();
        }
    }
}
