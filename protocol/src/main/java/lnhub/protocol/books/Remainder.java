package lnhub.protocol.books;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.units.ChannelRef;

/**
 * What a channel's last balance has, after all that its close has paid. It comes from the channel's state and never
 * from the books, so it cannot hide a wrong entry.
 *
 * @param kind as which it leaves the account
 * @param height of the last transaction that has decided it: the close, a penalty, or a claim by the peer
 * @param msat if none of {@code htlcs} is paid
 * @param limboMsat in outputs that we have still to sweep
 * @param htlcs in flight at the close
 */
public record Remainder(EntryKind kind, int height, long msat, long limboMsat, List<OpenHtlc> htlcs) {
    /** With HTLCs in flight nobody can tell before the channel has ended what was lost. */
    public boolean isBooked(boolean ended) {
        return ended || htlcs.isEmpty();
    }

    /** @param paid those of {@link #htlcs} that the books have as paid on this channel */
    public List<Entry> entries(ChannelRef channel, boolean ended, Set<HtlcName> paid, long atMs) {
        if (!isBooked(ended)) {
            return List.of();
        }
        Account account = Account.of(channel);
        long leftMsat = msat - (ended ? 0 : limboMsat)
                + htlcs.stream().filter(htlc -> paid.contains(htlc.name())).mapToLong(OpenHtlc::msat).sum();
        Account to = kind == EntryKind.IMPORT ? Account.OUTSIDE : leftMsat < 0 ? Account.INCOME : Account.EXPENSES;
        // No history will have such a forward, and the outgoing channel has paid for it.
        Stream<Entry> unearned = htlcs.stream().flatMap(htlc -> htlc.unearned().stream().map(out -> Entry.of(atMs,
                EntryKind.LOST, Account.of(out.channel()), Account.EXPENSES, out.msat(), account, "")
                .with(htlc.name())));
        return Stream.concat(Stream.of(Entry.of(atMs, kind, account, to, leftMsat, account, "")), unearned)
                .filter(entry -> entry.msat() != 0).toList();
    }
}
