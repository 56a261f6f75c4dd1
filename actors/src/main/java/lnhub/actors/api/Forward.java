package lnhub.actors.api;

import java.time.Instant;
import lnhub.protocol.units.ShortChannelId;

/** A settled forward. The fee is {@code amountInMsat - amountOutMsat}. */
public record Forward(ShortChannelId incoming, ShortChannelId outgoing, long incomingHtlcId, long amountInMsat,
        long amountOutMsat, Instant settled) {
}
