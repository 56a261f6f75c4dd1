package lnhub.actors.api;

import lnhub.protocol.units.ShortChannelId;

/** An HTLC by the channel that it came by. */
public record Place(ShortChannelId channel, long htlcId) {
}
