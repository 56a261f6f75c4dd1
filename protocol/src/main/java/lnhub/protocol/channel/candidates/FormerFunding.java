package lnhub.protocol.channel.candidates;

import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;

/**
 * A funding output that a splice has replaced. Its channel point still finds the channel.
 *
 * @param forwardsUntil the last height at which an HTLC may name the channel by this short channel id
 */
public record FormerFunding(OutPoint outPoint, ShortChannelId shortChannelId, int forwardsUntil) {
    /** So long other nodes keep a channel whose funding is spent (BOLT 7, "The channel_announcement Message"). */
    public static final int FORWARDS_BLOCKS = 72;
}
