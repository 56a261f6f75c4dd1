package lnhub.actors.node;

import akka.actor.typed.ActorSystem;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.actors.BriefFailure;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Tip;
import lnhub.actors.directory.CloseKind;
import lnhub.actors.directory.ClosingListeners;
import lnhub.actors.forward.HoldingRelay;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.ledger.LedgerList;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.news.ChannelReports;
import lnhub.actors.news.Feed;
import lnhub.actors.news.HtlcNews;
import lnhub.actors.news.HtlcReports;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.peer.PeerMessage;
import lnhub.actors.peer.PeerPresence;
import lnhub.actors.services.ApiServices;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The news of one process and of those beside it: each kind has a feed.
 *
 * @param held  HTLCs on which programs beside the node decide
 * @param heard what peers say to such programs
 * @param said  what the programs say to peers: whichever process has the connection takes it
 * @param announcements what the operator wants the node to say of itself
 */
public record NodeFeeds(Feed<Tip> blocks, Feed<PeerPresence> peers, Feed<ChannelNews> channels,
        Feed<ListedInvoice> invoices, Feed<PaymentView> payments, Feed<HtlcNews> htlcs, Feed<Bytes32> transactions,
        Feed<HeldForward> held, Feed<PeerMessage> heard, Feed<PeerMessage> said,
        Feed<AnnouncementFields> announcements) {
    private static final Logger LOG = LoggerFactory.getLogger(NodeFeeds.class);
    private static final long LIST_AGAIN_SECONDS = 5;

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
                Feed.shared(system, "payments", PaymentView.class, codec),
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

    /** Tells of an invoice with its numbers in the operator's list, which it is in by then. */
    public void tell(InvoiceView invoice, LedgerList<InvoiceView> list) {
        if (invoices.isWanted()) {
            list.find(invoice).whenComplete((listed, failure) -> {
                if (failure == null) {
                    invoices.tell(new ListedInvoice(listed.view(), listed.number(), listed.success()));
                } else {
                    LOG.warn("an invoice is in no list yet, and is told of later: {}", new BriefFailure(failure));
                    CompletableFuture.delayedExecutor(LIST_AGAIN_SECONDS, TimeUnit.SECONDS)
                            .execute(() -> tell(invoice, list));
                }
            });
        }
    }

    public ApiServices.News forApi(boolean programRequired) {
        return new ApiServices.News(blocks, peers, channels, invoices, htlcs, transactions,
                new ApiServices.Plugins(held, held::isWanted,
                        () -> held.wasWantedWithin(HoldingRelay.BACK_WITHIN), heard, said::tell, programRequired));
    }
}
