package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.Sql;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The graph outlasts a stop, and catches up with the chain and with peers after the start. */
@Tag("ci")
class StoredGraphTest extends GossipFixture {
    private static final ShortChannelId OTHER = ShortChannelId.of(ID.blockHeight(), 8, 1);
    private static final KryoCodec CODEC = new KryoCodec(NodeRegistry.create());

    @TempDir
    private Path folder;
    private HikariDataSource database;
    private GraphStore store;

    @BeforeEach
    void migrate() throws SQLException {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 4);
        Schema.migrate(database);
        store = new GraphStore(database, CODEC, US.id());
    }

    @AfterEach
    void close() {
        database.close();
    }

    private TestNode start() {
        return new TestNode(kit, US, chain, clock, TestNode.LIMITS, Runnable::run, UnaryOperator.identity(),
                Optional.of(store));
    }

    private void stopInOrder(TestNode node) {
        CompletableFuture<Done> stored = new CompletableFuture<>();
        node.gossip.tell(new GossipInternal.Stopping(stored));
        stored.join();
        kit.stop(node.gossip, Duration.ofMinutes(1));
    }

    /** A node that has been told of a channel between A and B, and of A. */
    private TestNode toldOfAb() {
        TestNode node = start();
        RawPeer peer = peer(node, A);
        tellsOfAb(peer);
        peer.sends(A.announcesItself(NOW));
        eventually(() -> assertThat(node.graph().node(A.id()).flatMap(Node::announcement)).isPresent());
        return node;
    }

    private int storedChannels() {
        try {
            return store.read(GraphStore.Position.START).gossip().channels().size();
        } catch (SQLException failed) {
            throw new AssertionError(failed);
        }
    }

    @Test
    void peersAreAskedOnlyForWhatTheStoreLacks() {
        stopInOrder(toldOfAb());
        TestNode node = start();
        RawPeer peer = peer(node, B);
        peer.lists(ID, OTHER);
        assertThat(peer.isAskedFor()).containsExactly(OTHER);
        assertKnown(node, ID);
        assertThat(node.graph().node(A.id()).orElseThrow().announcement()).contains(A.announcesItself(NOW));
        assertThat(node.graph.fundings().funding(ID)).contains(A.funds(ID, B).outPoint());
        assertThat(chain.lookups).as("blocks that were read").hasValue(1);
    }

    @Test
    void itIsStoredWhileTheNodeRunsAndASpentChannelIsDeleted() {
        toldOfAb();
        eventually(() -> assertThat(storedChannels()).isOne());
        chain.block(A.funds(ID, B).outPoint());
        eventually(() -> assertThat(storedChannels()).isZero());
    }

    @Test
    void aSpendDuringTheStopIsNoticedBeforeTheGraphIsSynced() {
        stopInOrder(toldOfAb());
        chain.remove(ID);
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        TestNode node = start();
        RawPeer peer = peer(node, B);
        peer.lists(ID);
        peer.settled();
        assertKnown(node, ID);
        assertThat(node.graph.isSynced()).isFalse();
        gate.complete(null);
        eventually(() -> assertThat(node.graph.isSynced()).isTrue());
        assertThat(node.graph().channelCount()).isZero();
    }

    @Test
    void aSpendAfterTheStartIsNoticed() {
        stopInOrder(toldOfAb());
        TestNode node = start();
        peer(node, B).awaits(QueryChannelRange.class);
        chain.block(A.funds(ID, B).outPoint());
        eventually(() -> assertThat(node.graph().channel(ID).orElseThrow().isSpent()).isTrue());
    }

    @Test
    void aChainThatFailsInTheRecheckTakesNoChannelAway() {
        stopInOrder(toldOfAb());
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        TestNode node = start();
        RawPeer peer = peer(node, B);
        peer.lists(ID);
        peer.settled();
        chain.slow = Optional.empty();
        gate.completeExceptionally(new IllegalStateException("no answer"));
        eventually(() -> assertThat(node.graph.isSynced()).isTrue());
        assertKnown(node, ID);
    }

    @Test
    void itIsLoadedWhileTheChainIsDown() {
        stopInOrder(toldOfAb());
        chain.down = true;
        TestNode node = start();
        eventually(() -> assertKnown(node, ID));
    }

    @Test
    void anUncheckedChannelStaysSo() {
        chain.oldestBlock = TestChain.HEIGHT;
        stopInOrder(toldOfAb());
        TestNode node = start();
        RawPeer peer = peer(node, B);
        peer.lists(ID);
        eventually(() -> assertThat(node.graph.isSynced()).isTrue());
        assertThat(node.graph().channel(ID).map(Channel::isChecked)).contains(false);
        assertThat(chain.lookups).hasValue(1);
    }

    /** One that we have signed later, and that was not stored any more, may have disabled the channel. */
    @Test
    void ourOwnUpdateIsSignedAnew() {
        onChain(ID, US, A);
        TestNode before = start();
        before.announces(ID, A);
        before.has(ID, A, true, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(before.graph.ownUpdate(ID, US.id())).isPresent());
        peer(before, A).sends(A.updates(ID, US, NOW));
        eventually(() -> assertKnown(before, ID));
        stopInOrder(before);
        clock.advance(Duration.ofSeconds(9));
        TestNode node = start();
        eventually(() -> assertThat(node.graph().channel(ID)).isPresent());
        node.has(ID, A, true, true, Party.POLICY, Optional.empty());
        eventually(() -> assertKnown(node, ID));
        assertThat(node.graph().channel(ID).orElseThrow().direction(US.id().compareTo(A.id()) < 0 ? 0 : 1)
                .map(Direction::update).map(ChannelUpdate::timestamp)).contains(NOW + 9);
        assertThat(node.graph.peerUpdate(ID)).contains(A.updates(ID, US, NOW));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "UPDATE graph_record SET record = X'0102'",
        "UPDATE graph_record SET record = X'', checksum = 0",
        "UPDATE graph_record SET checksum = 7",
        "ALTER TABLE graph_record DROP COLUMN record",
        "DROP TABLE graph_record"})
    void aStoreThatCannotBeReadIsRebuiltFromPeers(String damage) throws SQLException {
        stopInOrder(toldOfAb());
        try (Connection connection = database.getConnection()) {
            Sql.update(connection, damage);
        }
        TestNode node = start();
        RawPeer peer = peer(node, A);
        peer.lists(ID);
        assertThat(peer.isAskedFor()).containsExactly(ID);
        tellsOfAb(peer);
        eventually(() -> assertKnown(node, ID));
        stopInOrder(node);
        assertThat(storedChannels()).isOne();
    }

    /** A shutdown, a cancelled query, a full disk, a lost connection. */
    @ParameterizedTest
    @ValueSource(strings = {"57P01", "57014", "53100", "08006"})
    void aReadThatFailsOnceDeletesNothing(String sqlState) {
        stopInOrder(toldOfAb());
        AtomicBoolean failed = new AtomicBoolean();
        try (HikariDataSource failing = new HikariDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                if (failed.compareAndSet(false, true)) {
                    throw new SQLException("for a moment", sqlState);
                }
                return database.getConnection();
            }
        }) {
            store = new GraphStore(failing, CODEC, US.id());
            TestNode node = start();
            peer(node, B).awaits(QueryChannelRange.class);
            stopInOrder(node);

            assertThat(storedChannels()).isOne();
        }
    }

    @Test
    void afterALongStopPeersHaveAnHourToRefreshStaleChannels() {
        stopInOrder(toldOfAb());
        clock.advance(Duration.ofDays(15));
        TestNode node = start();
        RawPeer peer = peer(node, B);
        peer.awaits(QueryChannelRange.class);

        chain.block();
        peer.settled();
        assertThat(node.graph().channel(ID)).isPresent();

        clock.advance(Duration.ofHours(1));
        chain.block();
        eventually(() -> assertThat(node.graph().channel(ID)).isEmpty());
    }

    @Test
    void aDatabaseThatDoesNotAnswerHoldsUpNoGossip() {
        database.close();
        assertKnown(toldOfAb(), ID);
    }
}
