package lnhub.actors.books;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.directory.CloseKind;
import lnhub.actors.directory.DirectoryLog;
import lnhub.actors.directory.Tables;
import lnhub.persistence.tables.BookChannels;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelAccount;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Movement;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** Begins the books, with what earlier releases have recorded of the channels that they closed. Blocks. */
record EarlierReleases(Tables tables) {
    private static final int MAX_CLOSED = 1_000_000;
    private static final String UNFUNDED = CloseKind.FUNDING_CANCELED.name();

    void begin(boolean upgraded, BookChannels.Now now) throws SQLException {
        List<Account> unopened = new ArrayList<>();
        if (upgraded) {
            unopened.add(Account.WALLET);
            // The open ones first: one that closes meanwhile is then in both lists.
            DirectoryLog.open(tables.directory()).forEach(row -> unopened.add(Account.of(ref(row.entityId()))));
            Map<ChannelRef, BookChannels.Summary> known = tables.books().channels().all();
            for (ChannelClosings.Closing closed : Tables.all((after, limit) ->
                    tables.closings().ended(UNFUNDED, after, limit), ChannelClosings.Closing::entityId, MAX_CLOSED)) {
                ChannelRef ref = ref(closed.entityId());
                unopened.add(Account.of(ref));
                if (known.containsKey(ref)) {
                    tables.books().channels().end(ref, closed.revision());
                } else if (!closed.kind().equals(UNFUNDED)) {
                    tables.books().channels().put(account(ref, closed), closed.revision(), true, now);
                }
            }
        }
        tables.books().backlog().begin(unopened.stream().distinct().toList());
    }

    private static ChannelRef ref(String entityId) {
        return new ChannelRef(Bytes32.fromHex(entityId));
    }

    /** Its push, the fee of its close and its sweeps are not known, and become part of its opening balance. */
    private static ChannelAccount account(ChannelRef ref, ChannelClosings.Closing closed) {
        List<Movement> movements = new ArrayList<>();
        OutPoint funding = closed.funding();
        if (closed.initiator() && LndKeyPath.of(ref).isEmpty()) {
            movements.add(new Movement(Movement.Kind.OPENING, ref, funding, funding.txid(),
                    closed.shortChannelId().map(ShortChannelId::blockHeight).orElse(closed.height()),
                    1000 * closed.capacitySat(), 0));
        }
        if (closed.kind().equals(CloseKind.COOPERATIVE.name()) && closed.height() > 0) {
            movements.add(new Movement(Movement.Kind.CLOSING, ref, funding, closed.txid(), closed.height(),
                    -1000 * closed.settledSat(), 0));
        }
        return new ChannelAccount(ref, new ChannelLabel(closed.peer(), closed.shortChannelId(), funding,
                closed.capacitySat()), movements, Optional.empty(), Optional.empty());
    }
}
