package lnhub.actors.books;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.persistence.tables.BookTables;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelAccount;
import lnhub.protocol.books.Movement;
import lnhub.protocol.books.OpenHtlc;
import lnhub.protocol.books.Remainder;
import lnhub.protocol.channel.Live;
import lnhub.protocol.units.ChannelRef;

/** What the wallet and the channels hold by their own states, counted as the books count. Blocks. */
final class RealBalances {
    private final BookTables books;
    private final ChainBookings chain;
    private final Map<Account, Long> balances = new HashMap<>();

    /** A channel with its state, and the account that follows from that. */
    record Channel(Live state, ChannelAccount account, long revision) {
        List<OpenHtlc> htlcs() {
            return account.remainder().map(Remainder::htlcs)
                    .orElseGet(() -> OpenHtlc.of(state.funded().commitments(), Set.of()));
        }
    }

    private RealBalances(BookTables books, ChainBookings chain) {
        this.books = books;
        this.chain = chain;
    }

    /** @param channels all that have not ended; any other holds nothing */
    static Map<Account, Long> of(List<Channel> channels, BookTables books, ChainBookings chain) throws SQLException {
        RealBalances real = new RealBalances(books, chain);
        Map<ChannelRef, Channel> byRef = new HashMap<>();
        channels.forEach(channel -> byRef.put(channel.account().ref(), channel));
        for (Channel channel : channels) {
            real.add(channel.account().ref(), real.heldMsat(channel));
            real.addUnfinishedForwards(channel, byRef);
        }
        return real.balances;
    }

    private void add(ChannelRef channel, long msat) {
        balances.merge(Account.of(channel), msat, Long::sum);
    }

    private long heldMsat(Channel channel) throws SQLException {
        Optional<Remainder> remainder = channel.account().remainder();
        if (remainder.filter(rest -> rest.isBooked(false)).isPresent()) {
            return remainder.get().limboMsat();
        }
        long msat = remainder.map(Remainder::msat).orElseGet(() -> ChannelAccount.balanceMsat(channel.state()));
        for (Movement movement : channel.account().movements()) {
            msat -= chain.isConfirmed(movement) ? 0 : movement.changeMsat();
        }
        // An HTLC is paid when its preimage is known, and stays in the channel until its peer has signed.
        for (OpenHtlc htlc : channel.htlcs()) {
            msat += books.htlcs().isPaid(channel.account().ref(), htlc.name()) ? htlc.msat() : 0;
        }
        return msat;
    }

    /** A forward is booked when its incoming HTLC ends. Until then what the outgoing channel has paid is owed to it. */
    private void addUnfinishedForwards(Channel incoming, Map<ChannelRef, Channel> all) throws SQLException {
        for (OpenHtlc htlc : OpenHtlc.of(incoming.state().funded().commitments(), Set.of())) {
            if (htlc.unearned().orElse(null) instanceof OpenHtlc.Outgoing(ChannelRef outgoing, long msat)) {
                boolean counted = all.containsKey(outgoing)
                        ? all.get(outgoing).htlcs().stream().anyMatch(out -> out.name().equals(htlc.name()))
                        : books.htlcs().wasInFlight(outgoing, htlc.name());
                add(outgoing, counted || books.htlcs().isPaid(outgoing, htlc.name()) ? 0 : msat);
            }
        }
    }
}
