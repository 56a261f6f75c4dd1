package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.ChannelDirectory.Listing;
import lnhub.persistence.tables.ForwardingHistory.Forward;
import lnhub.persistence.tables.WakeTable.Sleeper;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TablesTest {
    @TempDir
    private Path folder;

    private static final PublicKey PEER = PublicKey.fromHex("02" + "11".repeat(32));

    private static Bytes32 id(int n) {
        byte[] bytes = new byte[Bytes32.SIZE];
        bytes[30] = (byte) (n >> 8);
        bytes[31] = (byte) n;
        return Bytes32.wrap(bytes);
    }

    private HikariDataSource tables(Dialect dialect) throws SQLException {
        HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource();
        Schema.migrate(tables);
        return tables;
    }

    /** Each instance stands for a process, or for one after a restart. */
    @ParameterizedTest
    @EnumSource(Dialect.class)
    void noKeyIndexIsTakenTwice(Dialect dialect) throws Exception {
        try (HikariDataSource tables = tables(dialect); ExecutorService threads = Executors.newFixedThreadPool(4)) {
            List<Integer> taken = new ArrayList<>(List.of(new KeyFamilies(tables).take(99, 5)));
            Callable<Integer> take = () -> new KeyFamilies(tables).take(99, 0);
            for (Future<Integer> index : threads.invokeAll(Collections.nCopies(39, take))) {
                taken.add(index.get());
            }
            assertThat(taken).containsExactlyInAnyOrderElementsOf(IntStream.range(5, 45).boxed().toList());
            assertThat(new KeyFamilies(tables).take(21, 0)).isZero();
            assertThat(new KeyFamilies(tables).nextIndexes()).isEqualTo(Map.of(21, 1, 99, 45));
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void permanentPeersAreBoundedAndKeepTheirLastAddress(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            PermanentPeerTable peers = new PermanentPeerTable(tables);
            assertThat(peers.put(new PermanentPeerTable.Row(PEER, "old.test", 1))).isTrue();
            List<Integer> others = IntStream.range(1, PermanentPeerTable.MAX_ROWS).boxed().toList();
            Sql.transaction(tables, connection -> Sql.batch(connection, "INSERT INTO permanent_peer VALUES (?, '', 1)",
                    others, n -> List.of(PublicKey.fromHex("03" + id(n).toHex()).toArray())));
            PermanentPeerTable.Row late = new PermanentPeerTable.Row(PublicKey.fromHex("02" + id(1).toHex()), "::1", 1);
            PermanentPeerTable.Row moved = new PermanentPeerTable.Row(PEER, "new.test", 2);

            assertThat(peers.put(late)).isFalse();
            assertThat(peers.put(moved)).isTrue();
            assertThat(peers.all()).hasSize(PermanentPeerTable.MAX_ROWS).contains(moved);
            assertThat(List.of(peers.remove(PEER), peers.remove(PEER), peers.put(late)))
                    .containsExactly(true, false, true);
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void forwardsAreCountedOnceAndPagedByTime(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            ForwardingHistory history = new ForwardingHistory(tables);
            List<Forward> forwards = LongStream.range(0, 2_500)
                    .mapToObj(n -> new Forward(id((int) n % 3), n, id(9), 1_000 + n, 1_000, 10_000 + n)).toList();
            history.insert(forwards.subList(0, 1_700));
            history.insert(forwards.subList(900, 2_500));
            history.insert(forwards);
            assertThat(history.totals(0, Long.MAX_VALUE)).isEqualTo(
                    new ForwardingHistory.Totals(2_500, 2_500_000 + 2_499 * 2_500 / 2, 2_500_000));
            assertThat(history.totals(10_010, 10_012)).isEqualTo(new ForwardingHistory.Totals(2, 2_021, 2_000));
            assertThat(history.totals(10_010, 10_012).feeMsat()).isEqualTo(21);
            assertThat(history.totals(0, 1)).isEqualTo(new ForwardingHistory.Totals(0, 0, 0));
            assertThat(history.flows(10_009, 10_012)).containsExactlyInAnyOrder(
                    new ForwardingHistory.Flow(id(0), true, 1, 1_009, 9),
                    new ForwardingHistory.Flow(id(1), true, 1, 1_010, 10),
                    new ForwardingHistory.Flow(id(2), true, 1, 1_011, 11),
                    new ForwardingHistory.Flow(id(9), false, 3, 3_000, 30));
            assertThat(history.flows(0, 1)).isEmpty();
            assertThat(history.page(10_100, 12_000, 50, 10)).isEqualTo(forwards.subList(150, 160));
            List<Forward> all = new ArrayList<>();
            for (List<Forward> page = history.page(0, 20_000, 0, 600); !page.isEmpty();
                    page = history.page(0, 20_000, all.size(), 600)) {
                all.addAll(page);
            }
            assertThat(all).isEqualTo(forwards);
            assertThatThrownBy(() -> history.page(0, 1, 0, 50_001)).hasMessageContaining("1 to 50000");
            assertThatThrownBy(() -> history.page(0, 1, 0, 0)).hasMessageContaining("1 to 50000");
        }
    }

    private static Listing listing(int n, long revision, String state, boolean closed) {
        return new Listing(String.format("channel-%04d", n), revision, id(n), PEER,
                n % 2 == 0 ? Optional.of(new ShortChannelId(n)) : Optional.empty(), 1_000_000 + n, state, closed);
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void channelsAreListedInTheirNewestState(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            ChannelDirectory directory = new ChannelDirectory(tables);
            for (int n = 0; n < 25; n++) {
                directory.put(listing(n, 1, "Opening", false));
                directory.put(listing(n, 5, "Normal", n % 5 == 0));
                directory.put(listing(n, 3, "Late", false));
            }
            List<Listing> first = directory.page(false, "", 15);
            List<Listing> second = directory.page(false, first.getLast().entityId(), 15);
            assertThat(first).hasSize(15);
            assertThat(second).hasSize(5);
            assertThat(second.getLast()).isEqualTo(listing(24, 5, "Normal", false));
            assertThat(directory.page(true, "", 100)).hasSize(5).allMatch(Listing::closed);
            assertThat(directory.ofPeer(PEER, "channel-0020", 100)).hasSize(4);
            assertThat(directory.ofPeer(PublicKey.fromHex("03" + "11".repeat(32)), "", 100)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aChannelSleepsWhileItsRowIsOfItsLastRecord(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            WakeTable wake = new WakeTable(tables);
            for (int n = 0; n < 3; n++) {
                new ChannelDirectory(tables).put(listing(n, 1, "Normal", n == 2));
            }
            record(tables, "c|channel-0000", 1);
            wake.put(List.of(new Sleeper("channel-0000", 1, new OutPoint(id(1), 0))));
            assertThat(wake.awake("c|")).containsExactly("channel-0001");

            record(tables, "c|channel-0000", 2);
            assertThat(wake.awake("c|")).containsExactlyInAnyOrder("channel-0000", "channel-0001");
            wake.put(List.of(new Sleeper("channel-0000", 2, new OutPoint(id(1), 0))));
            assertThat(wake.awake("c|")).containsExactly("channel-0001");
        }
    }

    private static void record(HikariDataSource tables, String id, long number) throws SQLException {
        Sql.transaction(tables, connection -> Sql.update(connection, """
                INSERT INTO "event_journal" ("persistence_id", "sequence_number", "deleted", "writer",
                "write_timestamp", "adapter_manifest", "event_ser_id", "event_ser_manifest", "event_payload")
                VALUES (?, ?, FALSE, 'one', 0, '', 0, '', ?)""", id, number, new byte[1]));
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aWholeBlockIsAskedAtOnce(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = tables(dialect)) {
            WakeTable wake = new WakeTable(tables);
            wake.put(IntStream.range(0, 40).mapToObj(n -> new Sleeper("channel-" + n, 1, new OutPoint(id(n * 50), n)))
                    .toList());
            List<OutPoint> block = IntStream.range(0, 1_750).mapToObj(n -> new OutPoint(id(n), n / 50)).toList();
            assertThat(wake.watching(block)).hasSize(35).contains("channel-0", "channel-34")
                    .doesNotContain("channel-35");
            assertThat(wake.watching(List.of(new OutPoint(id(50), 0)))).isEmpty();
            assertThat(wake.watching(List.of())).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aChannelStaysDisabledUntilItIsEnabled(Dialect dialect) throws Exception {
        try (HikariDataSource tables = tables(dialect)) {
            ChannelPolicies policies = new ChannelPolicies(tables);
            for (String entityId : List.of("a", "a", "b")) {
                policies.setDisabled(entityId, true);
            }
            policies.setDisabled("b", false);
            policies.setDisabled("c", false);
            assertThat(policies.disabled()).containsExactly("a");
            assertThat(policies.page("", 10)).as("no policy is pinned").isEmpty();
        }
    }
}
