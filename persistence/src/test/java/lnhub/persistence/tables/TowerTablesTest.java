package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import lnhub.persistence.journal.TestDatabase;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.PeerStorage;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TowerTablesTest {
    private static final PublicKey TOWER = key(1);
    private static final ChannelRef FIRST = new ChannelRef(Bytes32.fromHex("11".repeat(32)));
    private static final ChannelRef SECOND = new ChannelRef(Bytes32.fromHex("22".repeat(32)));

    @TempDir
    private Path folder;

    private static PublicKey key(int n) {
        return PrivateKey.wrap(Hashes.sha256(new byte[n]).toArray()).publicKey();
    }

    private HikariDataSource tables(Dialect dialect) throws SQLException {
        HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
        Schema.migrate(tables);
        return tables;
    }

    private static List<TowerBacklog.State> states(long... peerSat) {
        return states(FIRST, peerSat);
    }

    private static List<TowerBacklog.State> states(ChannelRef channel, long... peerSat) {
        return LongStream.of(peerSat).mapToObj(sat -> new TowerBacklog.State(channel, sat, 5, Bytes.fromHex("01")))
                .toList();
    }

    private static List<Long> peerSat(TowerBacklog backlog) throws SQLException {
        return backlog.first(100).stream().map(row -> row.state().peerSat()).toList();
    }

    private static void list(DataSource tables, ChannelRef channel, boolean closed) throws SQLException {
        new ChannelDirectory(tables).put(new ChannelDirectory.Listing(channel.toHex(), closed ? 2 : 1, channel.value(),
                key(9), Optional.empty(), 1, closed ? "Closed" : "Normal", closed));
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aFullBacklogDropsTheStatesInWhichThePeerHasLeast(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            new TowerBacklog(tables, "a", 3).add(states(20, 50, 10), Map.of(FIRST, 2L), 0, 100);
            TowerBacklog backlog = new TowerBacklog(tables, "a", 3);
            backlog.add(states(5, 40), Map.of(FIRST, 4L), 1, 200);
            backlog.add(List.of(), Map.of(FIRST, 3L), 0, 300);

            assertThat(peerSat(backlog)).containsExactly(50L, 40L, 20L);
            assertThat(backlog.reached(FIRST)).contains(4L);
            assertThat(new TowerCounts(tables).totals()).isEqualTo(new TowerCounts.Totals(0, 3, 5, 3, 200, 0, 0));

            backlog.remove(backlog.first(1));
            backlog.add(states(1), Map.of(), 0, 400);
            assertThat(peerSat(backlog)).containsExactly(40L, 20L, 1L);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void channelsTakeTurnsAndTheOneWithMostRowsLosesFirst(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            new TowerBacklog(tables, "a", 6).add(states(FIRST, 910, 920, 930, 940, 950, 960), Map.of(), 0, 0);
            TowerBacklog backlog = new TowerBacklog(tables, "a", 6);
            backlog.add(states(SECOND, 1, 2), Map.of(), 0, 0);
            backlog.add(states(FIRST, 970), Map.of(), 0, 0);
            assertThat(peerSat(backlog)).containsExactly(970L, 2L, 960L, 1L, 950L, 940L);
            assertThat(new TowerCounts(tables).totals().dropped()).isEqualTo(3);

            // A tower that takes one state at a time, while the first channel goes on.
            backlog.remove(backlog.first(1));
            backlog.add(states(FIRST, 980), Map.of(), 0, 0);
            assertThat(peerSat(backlog)).containsExactly(2L, 980L, 1L, 960L, 950L, 940L);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void hostsThatWereStoredInSeveralSpellingsAreOneAddress(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect); Connection connection = tables.getConnection()) {
            for (String host : List.of("LOCALHOST", "LocalHost", "A.ONION", "a.onion")) {
                Sql.update(connection, "INSERT INTO tower VALUES (?, ?, 9911, TRUE)", TOWER.unsafeArray(), host);
            }
            TowerList list = new TowerList(tables);
            list.removeAddress(TOWER, "localhost", 9911);
            list.add(TOWER, "a.onion", 9911);
            assertThat(list.all()).containsExactly(new TowerList.Row(TOWER, "a.onion", 9911, true));
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void statesAndSessionsChangeHandsOnlyWhenTheirProcessHasEnded(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            Processes processes = new Processes(tables);
            processes.start("a", "", "akka://hub@a:1", Duration.ofMinutes(1));
            processes.start("b", "", "akka://hub@b:1", Duration.ofMinutes(1));
            TowerSessions sessions = new TowerSessions(tables);
            sessions.add(new TowerSessions.Session(key(2), Bytes32.ZEROES, TOWER, 2, 2_500, 0, Optional.of("a")));
            new TowerBacklog(tables, "a", 9).add(states(7), Map.of(), 0, 0);
            TowerBacklog other = new TowerBacklog(tables, "b", 9);

            other.adopt();
            assertThat(peerSat(other)).isEmpty();
            assertThat(sessions.open(TOWER, "b")).isEmpty();

            processes.gone("a");
            other.adopt();
            assertThat(peerSat(other)).containsExactly(7L);
            assertThat(sessions.open(TOWER, "b")).map(TowerSessions.Session::id).contains(key(2));
            assertThat(sessions.open(TOWER, "c")).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aSessionIsObsoleteWhenItIsUsedUpAndAllItsChannelsAreClosed(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            TowerSessions sessions = new TowerSessions(tables);
            TowerSessions.Session full =
                    new TowerSessions.Session(key(2), Bytes32.ZEROES, TOWER, 2, 2_500, 0, Optional.of("a"));
            TowerSessions.Session withRoom =
                    new TowerSessions.Session(key(3), Bytes32.ZEROES, TOWER, 2, 2_500, 0, Optional.of("b"));
            sessions.add(full);
            sessions.add(withRoom);
            sessions.applied(full.at(2), List.of(FIRST, SECOND));
            sessions.applied(withRoom.at(1), List.of(FIRST));

            list(tables, FIRST, true);
            list(tables, SECOND, false);
            sessions.forgetClosedChannels();
            assertThat(sessions.obsolete(TOWER, 9)).isEmpty();

            list(tables, SECOND, true);
            sessions.forgetClosedChannels();
            assertThat(sessions.obsolete(TOWER, 9)).extracting(TowerSessions.Session::id).containsExactly(full.id());
            assertThat(new TowerCounts(tables).totals()).isEqualTo(new TowerCounts.Totals(3, 0, 0, 0, 0, 2, 1));
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aPeersLatestBlobOutlastsItsChannelBy2016Blocks(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            PeerBlobs blobs = new PeerBlobs(tables);
            Bytes latest = Bytes.wrap(new byte[PeerStorage.MAX_BLOB]);
            list(tables, FIRST, false);
            blobs.put(key(9), latest, 20);
            blobs.put(key(9), Bytes.fromHex("01"), 10);
            blobs.expire(100);
            assertThat(blobs.of(key(9))).isEqualTo(new PeerBlobs.Stored(Optional.of(latest), true));

            list(tables, FIRST, true);
            blobs.expire(5_000);
            blobs.expire(7_015);
            assertThat(blobs.of(key(9))).isEqualTo(new PeerBlobs.Stored(Optional.of(latest), false));
            blobs.expire(7_016);
            assertThat(blobs.of(key(9)).blob()).isEmpty();
        }
    }
}
