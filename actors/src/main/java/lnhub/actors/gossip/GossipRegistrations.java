package lnhub.actors.gossip;

import lnhub.persistence.kryo.KryoRegistry;

/** 750 to 769: what the gossip actors of one node's members tell each other. Needs the table of the protocol, too. */
public final class GossipRegistrations {
    private GossipRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.register(750, MemberMessage.Ask.class, 1);
        table.register(751, MemberMessage.Accepted.class, 1);
        table.register(752, MemberMessage.Position.class, 1);
        table.register(753, MemberMessage.Compare.class, 1);
        table.register(754, MemberMessage.Part.class, 1);
        table.register(755, SharedGossip.class, 1);
        table.register(756, SharedGossip.Funded.class, 1);
        table.register(757, SharedGossip.Unannounced.class, 1);
        table.register(758, GossipCursor.Channels.class, 1);
        table.register(759, GossipCursor.Nodes.class, 1);
        table.register(760, GossipCursor.UnannouncedChannels.class, 1);
        table.register(761, GossipCursor.End.class, 1);
        table.register(762, MemberMessage.Synced.class, 1);
    }
}
