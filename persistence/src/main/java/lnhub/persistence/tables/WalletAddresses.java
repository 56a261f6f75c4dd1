package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** The latest addresses that the API has handed out, to be listed. The wallet does without. */
public final class WalletAddresses {
    /** So many fit into one answer. */
    private static final int KEPT = 20_000;

    private final DataSource dataSource;

    public WalletAddresses(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public void add(String address) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            Sql.update(connection, "INSERT INTO wallet_address (address) VALUES (?)", address);
            return Sql.update(connection, "DELETE FROM wallet_address WHERE number <= "
                    + "(SELECT MAX(number) FROM wallet_address) - ?", KEPT);
        });
    }

    /** The oldest first. */
    public List<String> all() throws SQLException {
        return Sql.query(dataSource, "SELECT address FROM wallet_address ORDER BY number", row -> row.getString(1));
    }
}
