package lnhub.persistence.tables;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The transactions that paid the node's wallet or were paid by it, one row each. */
public final class WalletTransactions {
    public static final int MAX_LIMIT = 10_000;
    /** Of what only the mempool has. */
    public static final int UNCONFIRMED = 0;
    /** What H2 takes in a column; nobody pays a wallet with more. */
    private static final int MAX_RAW = 1 << 20;
    /** Of the transactions on a page that spend no coin of ours: anybody can pay us a crumb by 400 kB. */
    private static final int MAX_RECEIPT_BYTES = 8 << 20;

    private static final Table TABLE = Table.of("wallet_transaction", "txid VARBINARY(32), height INTEGER, "
            + "block_hash VARBINARY(32), time_s BIGINT, amount_sat BIGINT, fee_sat BIGINT, claim BOOLEAN, "
            + "our_inputs VARBINARY, our_outputs VARBINARY, raw VARBINARY", "txid");
    private static final Table LISTED = Table.of("wallet_listed", "id SMALLINT", "id");

    /**
     * One of them.
     *
     * @param height     of its block, {@link #UNCONFIRMED} while it is in none; then the hash is all zero
     * @param timeS      of its block, or when it was first seen
     * @param amountSat  by how much the wallet's balance changed, its fee included
     * @param feeSat     when the wallet has paid it, or once it was looked up for a sweep; else 0
     * @param claim      whether it took what a channel had left on chain
     * @param ourInputs  those that spent a coin of the wallet
     * @param ourOutputs those that paid the wallet
     * @param raw        all of it; empty when it is larger than 1 MB, and of the largest receipts on a page that has
     *                   more than 8 MB of them
     */
    public record Row(Bytes32 txid, int height, Bytes32 blockHash, long timeS, long amountSat, long feeSat,
            boolean claim, BitSet ourInputs, BitSet ourOutputs, Bytes raw) {
    }

    private final DataSource dataSource;

    public WalletTransactions(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** From now on somebody writes them. */
    public void begin() throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.insertIfAbsent(connection, LISTED, 1));
    }

    /** Nobody does any more. The rows stay, for the wallet that they are of may come back. */
    public void end() throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.update(connection, "DELETE FROM wallet_listed"));
    }

    /** Whether anybody does: another wallet has a list of its own. */
    public boolean areListed() throws SQLException {
        return !Sql.query(dataSource, "SELECT id FROM wallet_listed", row -> row.getInt(1)).isEmpty();
    }

    /** Adds or replaces. @return whether it was not known to be in this block, or in none */
    public boolean put(Row row) throws SQLException {
        byte[] raw = row.raw().length() <= MAX_RAW ? row.raw().unsafeArray() : new byte[0];
        return Sql.transaction(dataSource, connection -> {
            List<Bytes32> before = Sql.query(connection, "SELECT block_hash FROM wallet_transaction WHERE txid = ?",
                    known -> Bytes32.wrap(known.getBytes(1)), row.txid().unsafeArray());
            Sql.put(connection, TABLE, row.txid().unsafeArray(), row.height(),
                    row.blockHash().unsafeArray(), row.timeS(), row.amountSat(), row.feeSat(), row.claim(),
                    row.ourInputs().toByteArray(), row.ourOutputs().toByteArray(), raw);
            BookBacklog.add(connection, BookSource.Kind.TRANSACTION, row.txid());
            return !before.contains(row.blockHash());
        });
    }

    public Optional<Row> find(Bytes32 txid) throws SQLException {
        return Sql.query(dataSource, "SELECT " + TABLE.list() + " FROM wallet_transaction WHERE txid = ?",
                WalletTransactions::read, txid.unsafeArray()).stream().findFirst();
    }

    public Optional<Integer> height(Bytes32 txid) throws SQLException {
        return Sql.query(dataSource, "SELECT height FROM wallet_transaction WHERE txid = ?", row -> row.getInt(1),
                txid.unsafeArray()).stream().findFirst();
    }

    public void setFee(Bytes32 txid, long feeSat) throws SQLException {
        Sql.transaction(dataSource, connection -> Sql.update(connection,
                "UPDATE wallet_transaction SET fee_sat = ? WHERE txid = ?", feeSat, txid.unsafeArray()));
    }

    /** It will never be in a block. */
    public void remove(Bytes32 txid) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            BookBacklog.add(connection, BookSource.Kind.TRANSACTION, txid);
            return Sql.update(connection, "DELETE FROM wallet_transaction WHERE txid = ?", txid.unsafeArray());
        });
    }

    /**
     * In the order of their blocks; those that are in none come last.
     *
     * @param from        height, inclusive
     * @param to          the same
     * @param unconfirmed whether those that are in no block are wanted, too
     * @param offset      how many to skip
     * @param limit       1 to {@link #MAX_LIMIT}
     */
    public List<Row> page(int from, int to, boolean unconfirmed, long offset, int limit) throws SQLException {
        return page("", from, to, unconfirmed, offset, limit);
    }

    /** The same of those that took what channels had left on chain. */
    public List<Row> claims(int from, int to, boolean unconfirmed, long offset, int limit) throws SQLException {
        return page("claim = TRUE AND ", from, to, unconfirmed, offset, limit);
    }

    /** How many {@link #page} has in all. */
    public long count(int from, int to, boolean unconfirmed) throws SQLException {
        return Sql.query(dataSource, "SELECT COUNT(*) FROM wallet_transaction WHERE " + within(unconfirmed),
                row -> row.getLong(1), from, to).getFirst();
    }

    private static String within(boolean unconfirmed) {
        return "(height > 0 AND height BETWEEN ? AND ?" + (unconfirmed ? " OR height = 0)" : ")");
    }

    private List<Row> page(String which, int from, int to, boolean unconfirmed, long offset, int limit)
            throws SQLException {
        Sql.requireLimit(limit, MAX_LIMIT);
        String page = " FROM wallet_transaction WHERE " + which + within(unconfirmed)
                + " ORDER BY CASE WHEN height = 0 THEN 1 ELSE 0 END, height, txid OFFSET ? ROWS FETCH NEXT ? ROWS ONLY";
        String size = "CASE WHEN OCTET_LENGTH(our_inputs) = 0 THEN OCTET_LENGTH(raw) ELSE 0 END";
        int tooLarge = tooLarge(Sql.query(dataSource, "SELECT " + size + page, row -> row.getInt(1), from, to, offset,
                limit));
        return Sql.query(dataSource, "SELECT " + TABLE.list().replace("raw", "CASE WHEN " + size + " < ? THEN raw END")
                + page, WalletTransactions::read, tooLarge, from, to, offset, limit);
    }

    /** The least size that does not fit beside all smaller ones. */
    private static int tooLarge(List<Integer> sizes) {
        long bytes = 0;
        for (int size : sizes.stream().sorted().toList()) {
            bytes += size;
            if (bytes > MAX_RECEIPT_BYTES) {
                return size;
            }
        }
        return Integer.MAX_VALUE;
    }

    private static Row read(ResultSet row) throws SQLException {
        return new Row(Bytes32.wrap(row.getBytes(1)), row.getInt(2), Bytes32.wrap(row.getBytes(3)), row.getLong(4),
                row.getLong(5), row.getLong(6), row.getBoolean(7), BitSet.valueOf(row.getBytes(8)),
                BitSet.valueOf(row.getBytes(9)), Bytes.wrap(Objects.requireNonNullElse(row.getBytes(10), new byte[0])));
    }
}
