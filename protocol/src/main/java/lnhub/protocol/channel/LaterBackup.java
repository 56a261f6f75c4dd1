package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * Moves a channel that has lost data to the funding output of a backup that knows a later splice. The channel keeps
 * its HTLCs, whose preimages the close may still show, and needs no block from before that splice.
 */
public record LaterBackup(Funded funded) {

    /** What the backup tells a lost channel that no block has closed; empty if it is not a later one. */
    public static List<Event> news(ChannelState state, Command.Restore backup) {
        boolean waits = state instanceof DataLost
                || state instanceof OnChain ending && ending.lost() && ending.spend().isEmpty();
        return waits ? new LaterBackup(((Live) state).funded()).news(backup) : List.of();
    }

    private List<Event> news(Command.Restore backup) {
        if (backup.funding().outPoint().equals(parent().outPoint())) {
            return candidates(backup);
        }
        if (position(backup.place()) <= position(parent().shortChannelId())) {
            return List.of();
        }
        Event.Restored moved = new Event.Restored(backup.params(), backup.funding(), backup.place(),
                backup.openedAtHeight());
        return Stream.concat(Stream.of(moved), new LaterBackup(applied(moved)).candidates(backup).stream()).toList();
    }

    private List<Event> candidates(Command.Restore backup) {
        return backup.candidates().stream().filter(candidate -> !funded.splices().has(candidate.outPoint()))
                .<Event>map(candidate -> new Event.SpliceNegotiated(SpliceAttempt.restored(parent(), candidate)))
                .toList();
    }

    private static long position(Optional<ShortChannelId> place) {
        return place.map(ShortChannelId::value).orElse(0L);
    }

    /** The latest funding output that both sides are known to have locked. */
    private Funding parent() {
        return funded.splices().unlocked().isPresent() ? new FundingChain(funded).root() : funded.funding();
    }

    Funded applied(Event.Restored backup) {
        FundingChain known = new FundingChain(funded);
        FundingOutput output = backup.funding();
        Bytes32 txid = output.outPoint().txid();
        Funding next = known.hasCommitmentOn(txid) ? known.at(txid)
                : SpliceAttempt.restored(parent(), output).funding();
        // Nothing is published with that signature: it keeps an old database apart from a backup, for the books.
        Funding signed = next.signature().equals(Unfunded.NONE) ? next.signed(known.root().signature(), List.of())
                : next;
        Splices over = funded.splices().with(Optional.empty());
        return funded.with(funded.commitments().on(backup.place().map(signed::confirmed).orElse(signed)))
                .with(parent().shortChannelId().or(backup::place).map(id -> over.replacing(
                        new FormerFunding(parent().outPoint(), id, 0), over.obsoleteBelow())).orElse(over));
    }
}
