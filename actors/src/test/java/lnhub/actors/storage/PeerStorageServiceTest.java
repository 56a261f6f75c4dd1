package lnhub.actors.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import lnhub.actors.Questions;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.backup.ChannelBackups;
import lnhub.actors.backup.ChannelBackups.Backup;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.backup.SavedChannel;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.peer.PeerConnection;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.PeerBlobs;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Live;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.PeerStorage;
import lnhub.protocol.wire.PeerStorageRetrieval;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerStorageServiceTest {
    private static final PublicKey PEER = TestStates.PEER;
    private static final SavedChannel OWN = channel(1, PEER);
    private static final SavedChannel LOST = channel(2, PEER);
    private static final SavedChannel OF_AN_LND = channel(3, TestStates.key(30));
    private static final Features STORES = Features.of(Features.PROVIDE_STORAGE + 1);

    private final KryoCodec codec = new KryoCodec(NodeRegistry.create());
    private final ChannelSeal seal = new ChannelSeal(codec, TestStates.bytes32(4));
    private final PeerBackupSeal peerSeal = new PeerBackupSeal(codec, TestStates.bytes32(5));
    private final AtomicLong nanos = new AtomicLong();
    private final List<Message> sent = new CopyOnWriteArrayList<>();
    private final List<SavedChannel> restored = new ArrayList<>();
    private final List<SavedChannel> kept = new ArrayList<>();
    private final CompletableFuture<Void> onDisk = new CompletableFuture<>();
    private final ChannelBackups backups = new Backups();
    @TempDir
    private Path folder;
    private HikariDataSource tables;
    private PeerStorageService storage;

    static SavedChannel channel(int n, PublicKey peer) {
        return SavedChannel.of((Live) TestStates.normal(n, peer), List.of());
    }

    private final class Backups implements ChannelBackups {
        @Override
        public CompletionStage<Integer> restore(List<Bytes> files) {
            files.forEach(file -> restored.addAll(seal.open(file)));
            return CompletableFuture.completedStage(1);
        }

        @Override
        public Subscription follow(Updates<ChannelBackups.Backups> updates) {
            updates.next(new ChannelBackups.Backups(List.of(),
                    new Backup(List.of(), seal.seal(List.of(OWN, OF_AN_LND))), 0));
            return () -> { };
        }

        @Override
        public CompletionStage<Void> keep(Bytes backup) {
            kept.addAll(seal.open(backup));
            return onDisk;
        }

        @Override
        public List<OutPoint> verify(Bytes backup) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Backup> with(Backup all, Bytes earlier) {
            throw new AssertionError();
        }
    }

    @BeforeEach
    void open() throws SQLException {
        tables = TestDatabase.fresh(Dialect.H2, folder).dataSource();
        Schema.migrate(tables);
        new ChannelDirectory(tables).put(new ChannelDirectory.Listing(OWN.ref().toHex(), 1, Bytes32.ZEROES, PEER,
                Optional.empty(), 1, "Normal", false));
    }

    @AfterEach
    void close() {
        tables.close();
    }

    /** As a new process. */
    private void start(boolean recover) {
        storage = new PeerStorageService(new PeerStorageService.Node(new ChannelDirectory(tables), seal, peerSeal,
                PEER::equals, PEER::equals, Map::of, Set::of, _ -> { }, nanos::get),
                new BlobsOfPeers(new PeerBlobs(tables), new Questions(Runnable::run), PEER::equals,
                        () -> Instant.EPOCH.plusNanos(nanos.get()), nanos::get));
        storage.start(backups, recover);
    }

    private PeerConnection connect(PublicKey peer, Features features) {
        sent.clear();
        PeerConnection connection = (PeerConnection) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {PeerConnection.class}, (self, method, arguments) -> switch (method.getName()) {
                    case "nodeId" -> peer;
                    case "isOpen" -> true;
                    case "unflushedBytes" -> 0L;
                    case "send" -> sent.add((Message) arguments[0]);
                    case "hashCode" -> System.identityHashCode(self);
                    default -> throw new AssertionError(method);
                });
        storage.connected(connection, features).toCompletableFuture().join();
        return connection;
    }

    private void pass(int seconds) throws SQLException {
        for (int second = 0; second < seconds; second++) {
            nanos.addAndGet(PeerStorageService.LOOK_EVERY.toNanos());
            storage.look();
        }
    }

    private PeerStorageRetrieval returning(SavedChannel... channels) {
        return new PeerStorageRetrieval(
                peerSeal.seal(PEER, Stream.of(channels).map(peerSeal::record).toList(), PeerStorage.MAX_BLOB));
    }

    private List<SavedChannel> lastSent() {
        return peerSeal.open(PEER, ((PeerStorage) sent.getLast()).blob()).orElseThrow().channels();
    }

    @Test
    void aPeersBlobIsWrittenAtALimitedRateAndReturnedByAnyProcess() throws SQLException {
        start(false);
        PeerConnection peer = connect(PEER, Features.of());
        storage.received(peer, new PeerStorage(Bytes.fromHex("01")));
        pass(1);
        storage.received(peer, new PeerStorage(Bytes.fromHex("02")));
        pass(9);
        assertThat(new PeerBlobs(tables).of(PEER).blob()).contains(Bytes.fromHex("01"));
        pass(1);

        start(false);
        connect(PEER, Features.of());
        assertThat(sent).containsExactly(new PeerStorageRetrieval(Bytes.fromHex("02")));
    }

    @Test
    void aPeerWithoutAChannelStoresNothingAndGetsNothing() throws SQLException {
        start(false);
        storage.received(connect(TestStates.key(9), STORES), new PeerStorage(Bytes.fromHex("01")));
        pass(60);
        assertThat(new PeerBlobs(tables).of(TestStates.key(9)).blob()).isEmpty();
        assertThat(sent).isEmpty();
    }

    @Test
    void aPeerThatReturnsNothingGetsASmallBlobAndAFullOneOnce() throws SQLException {
        start(false);
        connect(PEER, STORES);
        pass(9);
        assertThat(sent).as("it may still return one").isEmpty();
        pass(60);
        assertThat(sent).extracting(message -> ((PeerStorage) message).blob().length()).containsExactly(1_024, 65_531);
        assertThat(lastSent()).containsExactly(OWN, OF_AN_LND);
    }

    @Test
    void aBlobThatIsCurrentIsNotSentAgain() throws SQLException {
        start(false);
        storage.received(connect(PEER, STORES), returning(OWN, OF_AN_LND));
        pass(60);
        assertThat(sent).isEmpty();
    }

    @Test
    void aBlobIsReplacedOnlyWhenItsUnknownChannelsAreOnDisk() throws SQLException {
        start(false);
        storage.received(connect(PEER, STORES), returning(OWN, LOST));
        pass(60);
        assertThat(kept).containsExactly(LOST);
        assertThat(sent).isEmpty();

        onDisk.complete(null);
        pass(1);
        assertThat(lastSent()).startsWith(OWN);
        assertThat(restored).as("that needs recover").isEmpty();
    }

    @Test
    void recoverRestoresOnlyUnknownChannelsAndSendsNothing() throws SQLException {
        onDisk.complete(null);
        start(true);
        storage.received(connect(PEER, STORES), returning(OWN, LOST, OF_AN_LND));
        pass(2);
        assertThat(restored).containsExactly(LOST);
        pass(60);
        assertThat(restored).containsExactly(LOST, OF_AN_LND);
        assertThat(sent).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedBlobRestoresNothing(boolean recover) throws SQLException {
        start(recover);
        byte[] blob = returning(LOST).blob().toArray();
        blob[100] ^= 1;
        storage.received(connect(PEER, STORES), new PeerStorageRetrieval(Bytes.wrap(blob)));
        pass(60);
        assertThat(restored).isEmpty();
        assertThat(kept).isEmpty();
        assertThat(sent).hasSize(recover ? 0 : 2);
    }
}
