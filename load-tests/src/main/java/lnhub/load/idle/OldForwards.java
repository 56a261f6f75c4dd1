package lnhub.load.idle;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;
import lnhub.node.sandbox.processes.LocalCluster;

/**
 * Fills a hub's history evenly until yesterday: for a month between the channels that have forwards, or for a year
 * between all.
 */
final class OldForwards {
    private static final long DAY_MS = 86_400_000;
    private static final long MONTH_MS = 30 * DAY_MS;
    private static final long YEAR_MS = 364 * DAY_MS;
    private static final int AT_ONCE = 1_000_000;
    /** No channel has had so many HTLCs: those of its real forwards have lower numbers. */
    private static final long FIRST_HTLC = 1_000_000_000;
    private static final String INSERT = """
            WITH known AS (SELECT row_number() OVER (ORDER BY channel) - 1 AS n, channel FROM
                (SELECT incoming_channel AS channel FROM forwarding
                    UNION SELECT channel FROM book_channel WHERE ?) AS used)
            INSERT INTO forwarding (incoming_channel, incoming_htlc, outgoing_channel, amount_in_msat, amount_out_msat,
                resolved_ms)
            SELECT a.channel, ? + f.n, b.channel, 1001000, 1000000, ? + f.n * ? / ?
            FROM generate_series(?::bigint, ?::bigint) AS f(n)
            JOIN known a ON a.n = f.n % (SELECT count(*) FROM known)
            JOIN known b ON b.n = (f.n + 1) % (SELECT count(*) FROM known)
            """;
    /** The books have passed the time of these forwards, so they sum the whole history again. */
    private static final String SUM_AGAIN = """
            BEGIN;
            UPDATE books SET summed_to_ms = 0;
            UPDATE book_sum SET in_forwards = 0, in_msat = 0, in_fee_msat = 0, out_forwards = 0, out_msat = 0,
                out_fee_msat = 0;
            COMMIT
            """;

    private OldForwards() {
    }

    /** @param progress is told now and then: millions take minutes */
    static void write(LocalCluster.Database database, IdleSettings settings, Consumer<String> progress)
            throws SQLException {
        int count = settings.forwards();
        long spanMs = settings.books() ? YEAR_MS : MONTH_MS;
        long beganMs = System.currentTimeMillis() - DAY_MS - spanMs;
        try (Connection connection = DriverManager.getConnection(database.url(), database.user(), database.password());
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            for (int from = 1; from <= count; from += AT_ONCE) {
                int to = Math.min(count, from + AT_ONCE - 1);
                insert.setBoolean(1, settings.books());
                insert.setLong(2, FIRST_HTLC);
                insert.setLong(3, beganMs);
                insert.setLong(4, spanMs);
                insert.setLong(5, count);
                insert.setLong(6, from);
                insert.setLong(7, to);
                insert.executeUpdate();
                progress.accept(String.format("%,d forwards are in the history", to));
            }
            if (settings.books()) {
                try (Statement reset = connection.createStatement()) {
                    reset.execute(SUM_AGAIN);
                }
            }
        }
    }
}
