package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.backup.ChannelBackups;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Nothing that may be all that is left of a channel is ever lost from the file. */
@Isolated("it reads the log, which all tests share")
class BackupFileTest {
    private static final String ENDED = "x";

    @TempDir
    private Path folder;

    /** Channels are letters here, and a backup those behind a sign. */
    private record Letters(String now) implements ChannelBackups {
        @Override
        public CompletionStage<Void> keep(Bytes backup) {
            throw new UnsupportedOperationException("the file keeps what it is told");
        }

        private static Backup of(String letters) {
            return new Backup(letters.chars().mapToObj(letter -> new OutPoint(Bytes32.ZEROES, letter)).toList(),
                    Bytes.wrap(("=" + letters).getBytes(StandardCharsets.US_ASCII)));
        }

        @Override
        public List<OutPoint> verify(Bytes backup) {
            String text = new String(backup.unsafeArray(), StandardCharsets.US_ASCII);
            if (!text.matches("=[a-z]*")) {
                throw new Refused(Refused.Code.INVALID_ARGUMENT, "it is another program's, or damaged");
            }
            return of(text.substring(1)).channels();
        }

        @Override
        public CompletionStage<Integer> restore(List<Bytes> backups) {
            throw new AssertionError(backups);
        }

        @Override
        public Subscription follow(Updates<Backups> updates) {
            updates.next(new Backups(List.of(), of(now), 0));
            return () -> { };
        }

        @Override
        public CompletionStage<Backup> with(Backup all, Bytes earlier) {
            String before = new String(earlier.unsafeArray(), StandardCharsets.US_ASCII);
            String others = before.startsWith("=") ? before.replaceAll("[^a-z]|[" + ENDED + now + "]", "") : "";
            return CompletableFuture.completedFuture(of(now + others));
        }
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void keep(String channels, String expected) {
        try (BackupFile file = BackupFile.keep(folder, new Letters(channels))) {
            Await.until("the file to have " + expected, () -> read(folder.resolve(BackupFile.NAME)).equals(expected));
        }
    }

    @Test
    void channelsThatOnlyTheFileKnowsStayInIt() {
        keep("a" + ENDED, "=a" + ENDED);
        keep("", "=a");
        keep("b", "=ba");
    }

    private void requireAside(String... contents) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.filter(file -> !file.endsWith(BackupFile.NAME)).map(BackupFileTest::read))
                    .containsExactlyInAnyOrder(contents);
        }
    }

    @Test
    void whatCannotBeReadIsPutAside() throws Exception {
        Files.writeString(folder.resolve(BackupFile.NAME), "lnd's");
        keep("a", "=a");
        requireAside("lnd's");
    }

    /** What can be read of it may be all that is left of these channels. */
    @Test
    void ofADamagedFileTheRestStays() throws Exception {
        Files.writeString(folder.resolve(BackupFile.NAME), "=ab?");
        keep("c", "=cab");
        requireAside("=ab?");
    }

    @Test
    void eachNewLossIsWarnedOfOnce() {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(BackupFile.class);
        log.addAppender(lines);
        try (BackupFile file = BackupFile.keep(folder, new Letters("a"))) {
            for (int lost : new int[] {0, 2, 2, 0, 1, 3}) {
                file.next(new ChannelBackups.Backups(List.of(), Letters.of("a"), lost));
                CompletableFuture<Void> written = new CompletableFuture<>();
                file.whenRead(() -> written.complete(null));
                assertThat(written).succeedsWithin(Duration.ofMinutes(1));
            }
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).filteredOn(line -> line.getMessage().contains("the database does not know"))
                .<Object>extracting(line -> line.getArgumentArray()[1]).containsExactly(2, 1, 3);
    }

    /** It may be a link to another machine's disk: then no other file hangs, and warns. */
    @Tag("proof")
    @Test
    void aFileThatHangsIsToldOf() {
        CompletableFuture<FileSystem> disk = new CompletableFuture<>();
        Path hanging = (Path) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Path.class},
                (self, method, _) -> switch (method.getName()) {
                    case "getFileSystem" -> disk.join();
                    case "toString" -> BackupFile.NAME;
                    default -> self;
                });
        CompletableFuture<Void> told = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> lines = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
                if (line.getFormattedMessage().contains("the disk does not answer")) {
                    told.complete(null);
                }
            }
        };
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(BackupFile.class);
        log.addAppender(lines);
        try (BackupFile _ = BackupFile.keep(hanging, new Letters("a"))) {
            assertThat(told).succeedsWithin(Duration.ofMinutes(1));
        } finally {
            log.detachAppender(lines);
            disk.cancel(false);
        }
    }
}
