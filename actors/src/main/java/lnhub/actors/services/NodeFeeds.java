package lnhub.actors.services;

import akka.actor.typed.ActorSystem;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Tip;
import lnhub.actors.directory.CloseKind;
import lnhub.actors.directory.ClosingListeners;
import lnhub.actors.forward.HoldingRelay;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.news.ChannelReports;
import lnhub.actors.news.Feed;
import lnhub.actors.news.HtlcNews;
import lnhub.actors.news.HtlcReports;
import lnhub.actors.peer.PeerMessage;
import lnhub.actors.peer.PeerPresence;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.units.Bytes32;

/**
 * What happens in all processes of the node, a feed for each kind. Only blocks are seen by each process itself.
 *
 * @param transactions the ids of the wallet's, once they are in its table
 * @param held HTLCs that wait for the interceptor; wanted while one is connected to any process
 * @param heard custom messages from peers
 * @param said custom messages to peers: whichever process has the connection sends them
 * @param announcements what the operator wants the node to say of itself
 */
public record NodeFeeds(Feed<Tip> blocks, Feed<PeerPresence> peers, Feed<ChannelNews> channels,
        Feed<ListedInvoice> invoices, Feed<HtlcNews> htlcs, Feed<Bytes32> transactions, Feed<HeldForward> held,
        Feed<PeerMessage> heard, Feed<PeerMessage> said, Feed<AnnouncementFields> announcements) {
    /**
     * @param codec for whatever is in the node's registry
     * @param decided whether a program decided on HTLCs until the node stopped
     */
    public static NodeFeeds start(ActorSystem<?> system, KryoCodec codec, ChainView chain, NodeChannels directory,
            ClosingListeners closings, boolean decided) {
        NodeFeeds feeds = new NodeFeeds(Feed.local(system, "blocks", Tip.class),
                Feed.shared(system, "peers", PeerPresence.class, codec),
                Feed.shared(system, "channels", ChannelNews.class, codec),
                Feed.shared(system, "invoices", ListedInvoice.class, codec),
                Feed.shared(system, "htlcs", HtlcNews.class, codec),
                Feed.shared(system, "transactions", Bytes32.class, codec),
                Feed.shared(system, "held-forwards", HeldForward.class, codec),
                Feed.shared(system, "messages-of-peers", PeerMessage.class, codec),
                Feed.shared(system, "messages-to-peers", PeerMessage.class, codec),
                Feed.shared(system, "portraits", AnnouncementFields.class, codec));
        if (decided) {
            feeds.held().expectBack();
        }
        chain.onBlock(feeds.blocks()::tell);
        ChannelReports.start(directory, feeds.channels()::tell);
        HtlcReports.start(directory, feeds.htlcs());
        closings.listen(closing -> feeds.channels().tell(new ChannelNews.Resolved(closing.funding(),
                !closing.kind().equals(CloseKind.FUNDING_CANCELED.name()))));
        return feeds;
    }

    /** Whether an HTLC interceptor is connected, or was so recently that HTLCs still wait for it. */
    public boolean expectsInterceptor() {
        return held.wasWantedWithin(HoldingRelay.BACK_WITHIN);
    }
}
