package lnhub.node.lnd.records;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * lnd's wallet in native SQL, where {@code db.use-native-sql-wallet} puts it since lnd 0.22.
 *
 * @param prefix of its tables' names
 */
record SqlWallet(NativeSql sql, String prefix) implements LndWallet.Records {
    private static final String NAME = "of the wallet";
    /** On PostgreSQL. On SQLite the wallet has a file of its own. */
    private static final String SCHEMA = "btcwallet";

    /** Empty if this database has no wallet. */
    static Optional<SqlWallet> in(NativeSql sql) throws IOException {
        if (sql.hasTable(Optional.empty(), "wallet_sync_states")) {
            return Optional.of(new SqlWallet(sql, ""));
        }
        return sql.hasTable(Optional.of(SCHEMA), "wallet_sync_states") ? Optional.of(new SqlWallet(sql, SCHEMA + "."))
                : Optional.empty();
    }

    @Override
    public Optional<LndWallet.LastBlock> lastBlock() throws IOException {
        return sql.query(NAME, """
                SELECT b.block_height, b.block_timestamp FROM %1$swallet_sync_states s
                JOIN %1$swallet_blocks b ON b.wallet_id = s.wallet_id AND b.block_height = s.synced_height
                """.formatted(prefix), row -> new LndWallet.LastBlock(row.getInt(1),
                Instant.ofEpochSecond(row.getLong(2)))).stream().findFirst();
    }

    @Override
    public int nextIndex(int purpose, int coin, int account) throws IOException {
        return sql.query(NAME, """
                SELECT a.next_external_index, a.next_internal_index FROM %1$saccounts a
                JOIN %1$skey_scopes s ON s.id = a.scope_id WHERE s.purpose = ? AND s.coin_type = ?
                AND a.account_number = ?
                """.formatted(prefix), row -> Math.max(row.getInt(1), row.getInt(2)), purpose, coin, account)
                .stream().reduce(0, Math::max);
    }

    @Override
    public long confirmedSat() throws IOException {
        return sql.query(NAME, """
                SELECT COALESCE(SUM(u.amount), 0) FROM %1$sutxos u JOIN %1$stransactions t ON t.id = u.tx_id
                WHERE t.block_height IS NOT NULL AND NOT EXISTS (SELECT 1 FROM %1$stx_inputs i
                  JOIN %1$stransactions spender ON spender.id = i.tx_id WHERE spender.block_height IS NOT NULL
                  AND i.wallet_id = t.wallet_id AND i.prev_tx_hash = t.tx_hash AND i.prev_output_index = u.output_index)
                """.formatted(prefix), row -> row.getLong(1)).getFirst();
    }
}
