package lnhub.persistence.tables;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import javax.sql.DataSource;
import lnhub.protocol.units.Bytes32;

/** Counts of the last 24 hours' failed HTLCs, to which every process adds. */
public final class ForwardFailures {
    private static final long HOUR_MS = 3_600_000;
    private static final int HOURS = 24;
    private static final Table TABLE = Table.of("forward_failure", "hour_number INTEGER, code INTEGER, "
            + "cause VARCHAR(32), channel VARBINARY(32), times BIGINT", "hour_number", "code", "cause", "channel");
    /** Processes add in one order, or two could wait for each other's rows. */
    private static final Comparator<Count> ORDER =
            Comparator.comparingInt(Count::code).thenComparing(Count::cause).thenComparing(Count::channel);

    private final DataSource dataSource;

    /**
     * @param code of BOLT 4
     * @param channel our reference of the outgoing channel; zeroes if there is none
     */
    public record Count(int code, String cause, Bytes32 channel, long times) {
    }

    public ForwardFailures(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public void add(List<Count> counts, long nowMs) throws SQLException {
        int hour = (int) (nowMs / HOUR_MS);
        Sql.transaction(dataSource, connection -> {
            Sql.update(connection, "DELETE FROM forward_failure WHERE hour_number <= ?", hour - HOURS);
            return Sql.batch(connection, Dialect.of(connection).add(TABLE), counts.stream().sorted(ORDER).toList(),
                    count -> List.of(hour, count.code(), count.cause(), count.channel().unsafeArray(), count.times()));
        });
    }

    /** Of this hour and the 23 before it. */
    public List<Count> lastDay(long nowMs) throws SQLException {
        return Sql.query(dataSource, "SELECT code, cause, channel, SUM(times) FROM forward_failure "
                        + "WHERE hour_number > ? GROUP BY code, cause, channel",
                row -> new Count(row.getInt(1), row.getString(2), Bytes32.wrap(row.getBytes(3)), row.getLong(4)),
                (int) (nowMs / HOUR_MS) - HOURS);
    }
}
