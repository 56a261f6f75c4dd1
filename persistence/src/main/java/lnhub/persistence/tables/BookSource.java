package lnhub.persistence.tables;

import java.sql.ResultSet;
import java.sql.SQLException;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What entries were derived from.
 *
 * @param id a txid, a channel's reference, a payment hash, or for an opening balance the account's id
 */
public record BookSource(Kind kind, Bytes id) {
    /** Stored as its place here, from 1: only add at the end. */
    public enum Kind {
        TRANSACTION, CHANNEL, PAYMENT, INVOICE, IMPORT, OPENING_BALANCE;

        int number() {
            return ordinal() + 1;
        }
    }

    public static BookSource of(Kind kind, Bytes32 id) {
        return new BookSource(kind, Bytes.wrap(id.unsafeArray()));
    }

    static BookSource read(ResultSet row) throws SQLException {
        return new BookSource(Kind.values()[row.getInt("source_kind") - 1], Bytes.wrap(row.getBytes("source")));
    }

    public Bytes32 id32() {
        return Bytes32.wrap(id.unsafeArray());
    }
}
