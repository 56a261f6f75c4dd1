package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import lnhub.protocol.books.ChannelAccount;
import lnhub.protocol.books.Movement;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** What transactions mean to channels. {@link BookChannels} writes them. */
public final class BookMovements {
    /** So long after a close a CPFP child is looked for that the wallet listed before the channel saw that close. */
    private static final int CHILD_WITHIN_BLOCKS = 144;
    private static final Table TABLE = Table.of("book_movement", "channel VARBINARY(32), kind VARCHAR(16), "
            + "output_txid VARBINARY(32), output_index INTEGER, txid VARBINARY(32), height INTEGER, "
            + "transfer_msat BIGINT, fee_msat BIGINT, at_ms BIGINT", "channel", "kind", "output_txid", "output_index");
    private static final String SELECT = "SELECT " + TABLE.list() + " FROM book_movement WHERE ";

    private final DataSource dataSource;

    /** @param atMs when its block was first seen */
    public record Dated(Movement movement, long atMs) {
    }

    public BookMovements(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    public List<Dated> of(Bytes32 txid) throws SQLException {
        return Sql.query(dataSource, SELECT + "txid = ? ORDER BY channel, kind, output_txid, output_index",
                BookMovements::read, txid.unsafeArray());
    }

    /** In the order of their blocks. */
    public List<Movement> of(ChannelRef channel) throws SQLException {
        return Sql.query(dataSource, SELECT + "channel = ? ORDER BY height, txid", row -> read(row).movement(),
                channel.value().unsafeArray());
    }

    /** The transactions whose movements change are booked again. */
    static void replace(Connection connection, ChannelAccount account, IntToLongFunction timeOfHeight)
            throws SQLException {
        Set<Movement> old = Sql.query(connection, SELECT + "channel = ?", row -> read(row).movement(),
                        account.ref().value().unsafeArray()).stream()
                .filter(each -> each.kind() != Movement.Kind.SPLICE
                        || account.spliced().equals(Optional.of(each.output())))
                .collect(Collectors.toSet());
        List<Movement> gone = old.stream().filter(each -> !account.movements().contains(each)).toList();
        List<Movement> added = account.movements().stream().filter(each -> !old.contains(each)).toList();
        Sql.batch(connection, "DELETE FROM book_movement WHERE channel = ? AND kind = ? AND output_txid = ? "
                + "AND output_index = ?", gone, each -> List.of(each.channel().value().unsafeArray(),
                        each.kind().name(), each.output().txid().unsafeArray(), each.output().index()));
        for (Movement each : added) {
            Sql.put(connection, TABLE, each.channel().value().unsafeArray(), each.kind().name(),
                    each.output().txid().unsafeArray(), each.output().index(), each.txid().unsafeArray(),
                    each.height(), each.transferMsat(), each.feeMsat(), timeOfHeight.applyAsLong(each.height()));
            if (each.height() > 0 && each.kind() != Movement.Kind.SWEEP) {
                BookBacklog.addBlocks(connection, each.height(),
                        each.height() + (each.kind() == Movement.Kind.CLOSING ? CHILD_WITHIN_BLOCKS : 0));
            }
        }
        for (Bytes32 txid : Stream.concat(gone.stream(), added.stream()).map(Movement::txid).distinct().toList()) {
            BookBacklog.add(connection, BookSource.Kind.TRANSACTION, txid);
        }
    }

    private static Dated read(ResultSet row) throws SQLException {
        return new Dated(new Movement(Movement.Kind.valueOf(row.getString(2)),
                new ChannelRef(Bytes32.wrap(row.getBytes(1))), new OutPoint(Bytes32.wrap(row.getBytes(3)),
                row.getInt(4)), Bytes32.wrap(row.getBytes(5)), row.getInt(6), row.getLong(7), row.getLong(8)),
                row.getLong(9));
    }
}
