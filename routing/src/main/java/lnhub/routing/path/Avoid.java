package lnhub.routing.path;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;

/**
 * What earlier failures taught the sender.
 *
 * @param nodes never to be routed through; paying them, or sending from them, is still possible
 * @param penaltiesMsat what to add to the cost of a channel, as if it were a fee; {@link #BANNED} excludes it
 * @param pairsMsat the same for all channels from one node to another, but for those with a penalty of their own
 * @param undiscounted nodes whose inbound discounts are not relied on
 */
public record Avoid(Set<PublicKey> nodes, Map<DirectedChannel, Long> penaltiesMsat, Map<NodePair, Long> pairsMsat,
        Set<PublicKey> undiscounted) {
    public static final long BANNED = Long.MAX_VALUE;
    public static final Avoid NOTHING = new Avoid(Set.of(), Map.of());

    public Avoid {
        nodes = Set.copyOf(nodes);
        undiscounted = Set.copyOf(undiscounted);
        penaltiesMsat = Map.copyOf(penaltiesMsat);
        // Map.copyOf takes quadratic time where hash codes are the same.
        pairsMsat = Collections.unmodifiableMap(new HashMap<>(pairsMsat));
        if (Stream.of(penaltiesMsat, pairsMsat).flatMap(all -> all.values().stream()).anyMatch(one -> one < 0)) {
            throw new IllegalArgumentException("a penalty is not negative");
        }
    }

    public Avoid(Set<PublicKey> nodes, Map<DirectedChannel, Long> penaltiesMsat) {
        this(nodes, penaltiesMsat, Map.of());
    }

    public Avoid(Set<PublicKey> nodes, Map<DirectedChannel, Long> penaltiesMsat, Map<NodePair, Long> pairsMsat) {
        this(nodes, penaltiesMsat, pairsMsat, Set.of());
    }
}
