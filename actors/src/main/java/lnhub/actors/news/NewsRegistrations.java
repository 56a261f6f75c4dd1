package lnhub.actors.news;

import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.invoice.ListedInvoice;
import lnhub.actors.peer.PeerMessage;
import lnhub.actors.peer.PeerPresence;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.protocol.channel.HeldForward;

/**
 * 780 to 799, 810, 811, 861, 957, 1070: what processes tell each other of what has happened. Needs the tables of what
 * they tell of, too.
 */
public final class NewsRegistrations {
    private NewsRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.register(780, FeedMessage.Follow.class, 1);
        table.register(781, FeedMessage.Leave.class, 1);
        table.register(782, FeedMessage.Told.class, 1);
        table.register(783, PeerPresence.class, 1);
        table.register(784, ChannelNews.Pending.class, 1);
        table.register(785, ChannelNews.Opened.class, 1);
        table.register(786, ChannelNews.Active.class, 1);
        table.register(787, ChannelNews.Closed.class, 1);
        table.register(788, ChannelNews.Resolved.class, 1);
        table.register(1070, ChannelNews.Splicing.class, 1);
        table.register(789, ListedInvoice.class, 1);
        table.register(790, HtlcEvent.class, 1);
        table.register(791, HtlcEvent.Htlc.class, 1);
        table.register(792, HtlcEvent.What.Subscribed.class, 1);
        table.register(793, HtlcEvent.What.Offered.class, 1);
        table.register(794, HtlcEvent.What.Failed.class, 1);
        table.register(795, HtlcEvent.What.Settled.class, 1);
        table.message(796, HtlcEvent.What.Refused.class, 2);
        table.enumeration(957, HtlcEvent.Cause.class, NewsRegistrations::number);
        table.register(797, HtlcEvent.What.Ended.class, 1);
        table.register(798, HtlcNews.Admitted.class, 1);
        table.register(799, HtlcNews.Happened.class, 1);
        table.register(810, PeerMessage.class, 1);
        table.register(811, HeldForward.class, 1);
        table.register(861, AnnouncementFields.class, 1);
    }

    private static int number(HtlcEvent.Cause cause) {
        return switch (cause) {
            case OTHER -> 1;
            case PEER_OFFLINE -> 2;
            case ABOVE_MAXIMUM -> 3;
            case NO_SLOT -> 4;
            case INSUFFICIENT_BALANCE -> 5;
        };
    }
}
