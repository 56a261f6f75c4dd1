package lnhub.actors.gossip;

import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.GossipTimestampFilter;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.QueryShortChannelIds;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;

/** About how many bytes of memory a message takes. */
public final class GossipSize {
    /** Keys, signatures and the objects around them. */
    private static final int FIXED = 1_024;
    private static final int RECORD = 64;

    private GossipSize() {
    }

    public static int of(GossipMessage message) {
        return FIXED + switch (message) {
            case ChannelAnnouncement m -> m.features().bits().length() + m.extra().length();
            case ChannelUpdate m -> m.extra().length();
            case NodeAnnouncement m -> m.features().bits().length() + m.addresses().length() + m.extra().length();
            case QueryShortChannelIds m -> m.encodedShortIds().length() + of(m.tlvs());
            case ReplyChannelRange m -> m.encodedShortIds().length() + of(m.tlvs());
            case ReplyShortChannelIdsEnd m -> of(m.tlvs());
            case QueryChannelRange m -> of(m.tlvs());
            case GossipTimestampFilter m -> of(m.tlvs());
        };
    }

    private static int of(TlvStream tlvs) {
        return tlvs.records().stream().mapToInt(tlv -> RECORD + tlv.value().length()).sum();
    }
}
