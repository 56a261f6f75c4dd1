package lnhub.actors.api;

import java.time.Instant;
import java.util.Set;
import lnhub.protocol.units.ShortChannelId;

/**
 * Oldest first.
 *
 * @param offset how many of the matching to skip
 * @param limit how many at most, 1 to 50,000
 * @param incoming by one of which they came; empty: by any. Likewise {@code outgoing}
 */
public record ForwardingQuery(Instant start, Instant end, long offset, int limit, Set<ShortChannelId> incoming,
        Set<ShortChannelId> outgoing) {
}
