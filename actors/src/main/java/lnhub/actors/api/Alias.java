package lnhub.actors.api;

import lnhub.protocol.units.ShortChannelId;

/** An alias of a short channel id. */
public record Alias(ShortChannelId channel, ShortChannelId alias) {
}
