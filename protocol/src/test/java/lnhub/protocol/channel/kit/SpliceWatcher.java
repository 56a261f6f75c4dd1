package lnhub.protocol.channel.kit;

import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.units.ShortChannelId;

/** Tells a channel where the funding output that it watches is, and when that is gone, as the chain watcher does. */
final class SpliceWatcher {
    private final ChainEnd end;
    private final Ledgerbook book;
    private Optional<Effect.WatchFunding> watched = Optional.empty();
    private Optional<ShortChannelId> place = Optional.empty();
    /** Whether its next question is looked up anew, also if it is about the same output. */
    private boolean stale;

    SpliceWatcher(ChainEnd end, Ledgerbook book) {
        this.end = end;
        this.book = book;
    }

    /** @return whether all that was watched before is dropped */
    boolean watch(Effect.WatchFunding watch) {
        if (!stale && watched.map(Effect.WatchFunding::funding).equals(Optional.of(watch.funding()))) {
            return false;
        }
        forget();
        watched = Optional.of(watch);
        if (watch.splice() && mined(watch).isEmpty()) {
            tellGone();
        } else if (book.spends(Set.of(watch.funding())).isEmpty()) {
            // A spent output does not show its block.
            connected();
        }
        return true;
    }

    void knowsClose() {
        stale = true;
    }

    void forget() {
        watched = Optional.empty();
        place = Optional.empty();
        stale = false;
    }

    void connected() {
        if (place.isEmpty()) {
            place = watched.flatMap(watch -> watch.place().filter(opened -> opened.blockHeight() <= TestNode.HEIGHT)
                    .or(() -> mined(watch).map(Ledgerbook.Mined::height)
                            .map(height -> ShortChannelId.of(height, 1, watch.funding().index()))));
            place.ifPresent(found -> end.end.tell(new Command.FundingDeep(found)));
        }
    }

    void undone(int height) {
        if (place.filter(known -> known.blockHeight() == height).isPresent()) {
            tellGone();
        }
    }

    private void tellGone() {
        place = Optional.empty();
        stale = true;
        end.end.tell(end.fault.heard(new Command.FundingUnconfirmed()));
    }

    private Optional<Ledgerbook.Mined> mined(Effect.WatchFunding watch) {
        return book.chain().stream().filter(mined -> mined.transaction().txid().equals(watch.funding().txid()))
                .findFirst();
    }
}
