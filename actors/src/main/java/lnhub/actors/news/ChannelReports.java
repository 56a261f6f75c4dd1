package lnhub.actors.news;

import java.util.Optional;
import java.util.function.Consumer;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.ChannelStateChanges;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.units.ChannelRef;

/** Makes news of what the channels of this process go through. */
public final class ChannelReports {
    private final NodeChannels channels;
    private final Consumer<ChannelNews> feed;

    private ChannelReports(NodeChannels channels, Consumer<ChannelNews> feed) {
        this.channels = channels;
        this.feed = feed;
    }

    /** @param feed never blocks */
    public static void start(NodeChannels channels, Consumer<ChannelNews> feed) {
        ChannelReports reports = new ChannelReports(channels, feed);
        channels.stateChanges().listen(reports::changed);
        channels.uptimes().listen(reports::connection);
    }

    /**
     * The peer has come or gone. A channel that has just woken up counts as one whose peer has gone: the process that
     * had it before may have died without a word.
     */
    private void connection(ChannelRef ref, boolean connected) {
        channels.seen(ref).map(NodeChannels.Seen::state).filter(ChannelReports::isOpen).ifPresent(state ->
                feed.accept(new ChannelNews.Active(((Normal) state).funded().funding().outPoint(), connected)));
    }

    private static boolean isOpen(ChannelState state) {
        return state instanceof Normal normal && normal.funded().localShutdown().isEmpty()
                && normal.funded().remoteShutdown().isEmpty();
    }

    private void changed(ChannelStateChanges.Change change) {
        if (change.before().isEmpty()) {
            // Nobody may have heard that it was recorded, and it publishes its funding now: a backup must have it.
            if (change.after() instanceof AwaitingReady woken && woken.funded().params().funder()) {
                feed.accept(new ChannelNews.Pending(woken.funded().funding().outPoint()));
            }
            return;
        }
        ChannelState before = change.before().get();
        ChannelState after = change.after();
        if (after instanceof AwaitingReady opening && !(before instanceof AwaitingReady)) {
            feed.accept(new ChannelNews.Pending(opening.funded().funding().outPoint()));
        } else if (after instanceof Normal && !(before instanceof Normal)) {
            shown(change).ifPresent(channel -> feed.accept(new ChannelNews.Opened(channel)));
        } else if (after instanceof OnChain ended && ended.spentBy().isPresent() && !ended.spentBy().equals(
                before instanceof OnChain earlier ? earlier.spentBy() : Optional.empty())) {
            shown(change).ifPresent(channel -> feed.accept(new ChannelNews.Closed(channel)));
        }
        if (before instanceof Normal was && after instanceof Normal is) {
            spliced(was.funded(), is.funded(), change);
        }
        if (isOpen(before) != isOpen(after)) {
            Normal open = (Normal) (isOpen(before) ? before : after);
            boolean connected = channels.seen(change.ref()).map(NodeChannels.Seen::connected).orElse(false);
            if (isOpen(before) || connected) {
                feed.accept(new ChannelNews.Active(open.funded().funding().outPoint(), isOpen(after)));
            }
        }
    }

    /** To tools that know lnd's events, a locked splice is a channel that opens while the former one turns inactive. */
    private void spliced(Funded before, Funded after, ChannelStateChanges.Change change) {
        after.splices().incomplete().map(attempt -> attempt.funding().outPoint())
                .filter(candidate -> !before.splices().has(candidate))
                .ifPresent(candidate -> feed.accept(new ChannelNews.Splicing(candidate)));
        if (!before.funding().outPoint().equals(after.funding().outPoint())) {
            feed.accept(new ChannelNews.Active(before.funding().outPoint(), false));
            shown(change).ifPresent(channel -> feed.accept(new ChannelNews.Opened(channel)));
        }
    }

    private Optional<ShownChannel> shown(ChannelStateChanges.Change change) {
        return channels.seen(change.ref()).map(seen -> ShownChannel.of(seen, channels));
    }
}
