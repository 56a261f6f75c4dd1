package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import lnhub.protocol.units.Bytes32;

/** The transactions that bring the funds of lnd's wallet. The hub's wallet alone would take them for deposits. */
public final class BookImports {
    private static final Table TABLE = Table.of("book_import", "txid VARBINARY(32), fee_sat BIGINT", "txid");

    private final DataSource dataSource;

    public BookImports(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** Before or after the wallet has seen it. */
    public void put(Bytes32 txid, long feeSat) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            BookBacklog.add(connection, BookSource.Kind.TRANSACTION, txid);
            return Sql.put(connection, TABLE, txid.unsafeArray(), feeSat);
        });
    }

    /** Empty for any other transaction. */
    public Optional<Long> feeSat(Bytes32 txid) throws SQLException {
        return Sql.query(dataSource, "SELECT fee_sat FROM book_import WHERE txid = ?", row -> row.getLong(1),
                txid.unsafeArray()).stream().findFirst();
    }
}
