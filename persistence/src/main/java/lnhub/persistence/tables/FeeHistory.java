package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import lnhub.protocol.units.Bytes32;

/** What the fee engine has decided, and what came of it. {@link FeeRounds} adds and prunes the rows. */
public final class FeeHistory {
    private static final Table DECISIONS = Table.of("fee_decision",
            "channel VARBINARY(32), at_ms BIGINT, applied BOOLEAN, record VARBINARY", "channel", "at_ms");
    private static final Table SAMPLES = Table.of("fee_sample", "channel VARBINARY(32), at_ms BIGINT, ppm BIGINT, "
            + "balance_msat BIGINT, forwards BIGINT, out_msat BIGINT, fee_msat BIGINT", "channel", "at_ms");
    private static final Table REBALANCES = Table.of("fee_rebalance", "payment_hash VARBINARY(32), at_ms BIGINT, "
            + "record VARBINARY, status VARCHAR(16), fee_msat BIGINT", "payment_hash");

    private final DataSource dataSource;

    /** @param applied false for a suggestion */
    public record Decision(Bytes32 channel, long atMs, boolean applied, byte[] record) {
    }

    /** A channel after a round, and the forwards that have left by it since the round before. */
    public record Sample(Bytes32 channel, long atMs, long ppm, long balanceMsat, long forwards, long outMsat,
            long feeMsat) {
    }

    public enum Status { OPEN, SUCCEEDED, FAILED }

    /** @param feeMsat once it has succeeded */
    public record Rebalance(Bytes32 paymentHash, long atMs, byte[] record, Status status, long feeMsat) {
    }

    /** What one round adds. */
    public record Entries(List<Decision> decisions, List<Sample> samples, List<Rebalance> rebalances) {
    }

    public FeeHistory(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    static void add(Connection connection, Entries entries) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        Sql.batch(connection, dialect.put(DECISIONS), entries.decisions,
                one -> List.of(one.channel.unsafeArray(), one.atMs, one.applied, one.record));
        Sql.batch(connection, dialect.put(SAMPLES), entries.samples, one -> List.of(one.channel.unsafeArray(),
                one.atMs, one.ppm, one.balanceMsat, one.forwards, one.outMsat, one.feeMsat));
        Sql.batch(connection, dialect.put(REBALANCES), entries.rebalances,
                one -> List.of(one.paymentHash.unsafeArray(), one.atMs, one.record, one.status.name(), one.feeMsat));
    }

    /** The oldest first. */
    public List<Decision> decisions(Bytes32 channel) throws SQLException {
        return Sql.query(dataSource, "SELECT " + DECISIONS.list() + " FROM fee_decision WHERE channel = ? "
                + "ORDER BY at_ms", FeeHistory::decision, (Object) channel.unsafeArray());
    }

    /** The last one of each channel. */
    public List<Decision> lastDecisions() throws SQLException {
        return Sql.query(dataSource, "SELECT " + DECISIONS.list() + " FROM fee_decision JOIN (SELECT "
                + "channel AS last_channel, MAX(at_ms) AS last_ms FROM fee_decision GROUP BY channel) AS latest "
                + "ON channel = last_channel AND at_ms = last_ms", FeeHistory::decision);
    }

    private static Decision decision(ResultSet row) throws SQLException {
        return new Decision(Bytes32.wrap(row.getBytes(1)), row.getLong(2), row.getBoolean(3), row.getBytes(4));
    }

    /** The oldest first. */
    public List<Sample> samples(Bytes32 channel) throws SQLException {
        return Sql.query(dataSource, "SELECT " + SAMPLES.list() + " FROM fee_sample WHERE channel = ? ORDER BY at_ms",
                row -> new Sample(channel, row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5),
                        row.getLong(6), row.getLong(7)), (Object) channel.unsafeArray());
    }

    /** The oldest first. */
    public List<Rebalance> rebalances() throws SQLException {
        return Sql.query(dataSource, "SELECT " + REBALANCES.list() + " FROM fee_rebalance ORDER BY at_ms, payment_hash",
                row -> new Rebalance(Bytes32.wrap(row.getBytes(1)), row.getLong(2), row.getBytes(3),
                        Status.valueOf(row.getString(4)), row.getLong(5)));
    }

    public void ended(Bytes32 paymentHash, Status status, long feeMsat) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.update(connection,
                "UPDATE fee_rebalance SET status = ?, fee_msat = ? WHERE payment_hash = ?", status.name(), feeMsat,
                paymentHash.unsafeArray()));
    }
}
