package lnhub.node.signer.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.node.signer.codec.Samples;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.signer.rules.SignerState;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the signer's store does on either database. Its clock moves only when a test moves it. */
abstract class SignerStoreContract {
    static final PublicKey NODE = PublicKey.fromHex("02".repeat(33));
    private static final ChannelRef CHANNEL = new ChannelRef(Bytes32.fromHex("01".repeat(32)));
    private static final ChannelRef OTHER_CHANNEL = new ChannelRef(Bytes32.fromHex("02".repeat(32)));

    final AtomicLong nanos = new AtomicLong();
    Database database;
    private final List<SignerStore> opened = new ArrayList<>();

    abstract Database emptyDatabase() throws Exception;

    @BeforeEach
    void create() throws Exception {
        database = emptyDatabase();
    }

    @AfterEach
    void closeAll() throws SQLException {
        for (SignerStore store : opened) {
            store.close();
        }
        opened.clear();
    }

    @Test
    void aRestartFindsTheLastRowOfEachKey() throws SQLException {
        List<Row> everyKind = Samples.of(Row.class).stream()
                .filter(row -> !(row instanceof Row.RevokedHtlcs || row instanceof Row.Forgotten)).toList();
        SignerStore store = active();
        store.commit(everyKind);
        store.commit(List.of(prepaid(1, 10), prepaid(2, 20), prepaid(1, 11), prepaid(3, 30)));
        store.commit(List.of(prepaid(2, 0), prepaid(4, 0)));
        closeAll();

        assertThat(takeOver(open()).load()).containsExactlyInAnyOrderElementsOf(
                Stream.concat(everyKind.stream(), Stream.of(prepaid(1, 11), prepaid(3, 30))).toList());
    }

    @Test
    void snapshotsBoundTheLogAndItIsCompleteAfterEachCommit() throws SQLException {
        SignerStore store = active();
        SignerState expected = new SignerState();
        List<Row> first = IntStream.range(0, 150).<Row>mapToObj(i -> prepaid(i, 1)).toList();
        store.commit(first);
        expected.apply(first);
        for (int i = 0; i < 60; i++) {
            long sat = i + 2;
            List<Row> changed = Stream.concat(Stream.of(prepaid(i, 0)),
                    IntStream.range(1_000, 1_100).<Row>mapToObj(hot -> prepaid(hot, sat))).toList();
            store.commit(changed);
            expected.apply(changed);

            assertThat(Set.copyOf(store.peek())).isEqualTo(Set.copyOf(expected.rows()));
        }
        assertThat(count("signer_log")).isLessThan(30);
    }

    @Test
    void revokedHtlcsAreFoundByCommitmentUntilTheirChannelIsForgotten() throws SQLException {
        SignerStore store = active();
        store.commit(List.of(new Row.RevokedHtlcs(CHANNEL, List.of(htlc(1, 2), htlc(2, 7))),
                new Row.RevokedHtlcs(OTHER_CHANNEL, List.of(htlc(0, 9)))));
        store.commit(List.of(new Row.RevokedHtlcs(CHANNEL, List.of(htlc(7, 8)))));

        assertThat(store.revokedHtlcs(CHANNEL, 0)).isEmpty();
        assertThat(store.revokedHtlcs(CHANNEL, 1)).containsExactly(htlc(1, 2));
        assertThat(store.revokedHtlcs(CHANNEL, 7)).containsExactlyInAnyOrder(htlc(2, 7), htlc(7, 8));
        assertThat(store.peek()).isEmpty();

        store.commit(List.of(new Row.RevokedHtlcs(CHANNEL, List.of(htlc(7, 9))), new Row.Forgotten(CHANNEL)));

        assertThat(store.revokedHtlcs(CHANNEL, 7)).isEmpty();
        assertThat(store.revokedHtlcs(OTHER_CHANNEL, 7)).containsExactly(htlc(0, 9));
    }

    @Test
    void aStandbyWaitsWhileTheHolderCommitsAndNotAfterARelease() throws SQLException {
        SignerStore holder = active();
        SignerStore standby = open();
        for (int i = 0; i < 3; i++) {
            assertThat(standby.tryAcquire()).isFalse();
            nanos.addAndGet(Lease.TIMEOUT.toNanos() - 1);
            assertThat(standby.tryAcquire()).isFalse();
            holder.commit(List.of());
        }
        holder.release();

        assertThat(standby.tryAcquire()).isTrue();
    }

    @Test
    void aFormerHolderCannotCommitEvenAfterASnapshot() throws SQLException {
        SignerStore former = active();
        former.commit(List.of(prepaid(1, 1)));
        SignerStore next = takeOver(open());
        next.load();
        for (int i = 2; i <= 12; i++) {
            next.commit(List.of(prepaid(1, i)));
        }
        assertThat(count("signer_log")).isLessThan(6);

        former.release();
        assertThatThrownBy(() -> former.commit(List.of(prepaid(2, 1), new Row.RevokedHtlcs(CHANNEL,
                List.of(htlc(1, 1)))))).hasMessage("another signer has taken over");
        former.close();

        next.commit(List.of());
        assertThat(next.revokedHtlcs(CHANNEL, 1)).isEmpty();
        assertThat(next.peek()).containsExactly(prepaid(1, 12));
    }

    @Test
    void theHolderGoesOnAtOnceAfterAnOutageUnlessCommitsWereLost() throws SQLException {
        Lease lease = new Lease(nanos::get);
        assertThat(open(lease).tryAcquire()).isTrue();
        closeAll();
        assertThat(open(lease).tryAcquire()).isTrue();

        execute("UPDATE signer_lease SET version = version - 1");

        assertThatThrownBy(() -> open(lease).tryAcquire()).hasMessageStartingWith("the database has lost commits");
    }

    @Test
    void aLongLoadKeepsTheLease() throws SQLException {
        active().commit(List.of(prepaid(1, 1)));
        SignerStore loading = takeOver(open());
        SignerStore standby = open();
        assertThat(standby.tryAcquire()).isFalse();
        nanos.addAndGet(Lease.TIMEOUT.toNanos());

        loading.load();

        assertThat(standby.tryAcquire()).isFalse();
    }

    @Test
    void theDatabaseOfAnotherNodeNetworkOrFormatIsRefused() throws SQLException {
        open();
        Lease lease = new Lease(nanos::get);

        assertThatThrownBy(() -> new SignerStore(database, PublicKey.fromHex("03".repeat(33)), "regtest", lease))
                .isInstanceOf(IllegalStateException.class).hasMessageContaining("is that of node " + NODE);
        assertThatThrownBy(() -> new SignerStore(database, NODE, "mainnet", lease)).hasMessageContaining("on regtest");
        execute("UPDATE signer_lease SET format = 99");
        assertThatThrownBy(this::open).hasMessageContaining("in format 99");
    }

    SignerStore open() throws SQLException {
        return open(new Lease(nanos::get));
    }

    /** It takes a snapshot as early as it can. */
    SignerStore open(Lease lease) throws SQLException {
        opened.add(new SignerStore(database, NODE, "regtest", lease, 0));
        return opened.getLast();
    }

    private SignerStore active() throws SQLException {
        SignerStore store = open();
        assertThat(store.tryAcquire()).isTrue();
        assertThat(store.load()).isEmpty();
        return store;
    }

    SignerStore takeOver(SignerStore standby) throws SQLException {
        assertThat(standby.tryAcquire()).isFalse();
        nanos.addAndGet(Lease.TIMEOUT.toNanos());
        assertThat(standby.tryAcquire()).isTrue();
        return standby;
    }

    private void execute(String sql) throws SQLException {
        try (Session session = new Session(database)) {
            session.update(sql);
            session.commit();
        }
    }

    private int count(String table) throws SQLException {
        try (Session session = new Session(database)) {
            return session.query(row -> row.getInt(1), "SELECT count(*) FROM " + table).getFirst();
        }
    }

    private static Row prepaid(int input, long sat) {
        return new Row.Prepaid(new OutPoint(Bytes32.ZEROES, input), sat, 0);
    }

    private static RevokedHtlc htlc(long first, long last) {
        return new RevokedHtlc(Bytes.wrap(new byte[20]), 500, true, first, last);
    }
}
