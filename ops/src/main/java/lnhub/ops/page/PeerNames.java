package lnhub.ops.page;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import lnhub.ops.api.Messages;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;

/** What peers call themselves: by gossip, or by the books once the graph has forgotten them. */
public final class PeerNames {
    private static final int KEY_DIGITS = 12;

    private final Function<PublicKey, Optional<String>> gossip;
    private final Map<PublicKey, String> booked = new HashMap<>();

    public PeerNames(Function<PublicKey, Optional<String>> gossip, Earned earned) {
        this.gossip = gossip;
        earned.report().names().values().forEach(name -> booked.put(name.label().peer(), name.peerAlias()));
    }

    /** Empty if it is unknown. */
    public String alias(PublicKey peer) {
        return gossip.apply(peer).orElseGet(() -> booked.getOrDefault(peer, ""));
    }

    /** As in "channel 103x1x0 with bob". */
    String channel(PublicKey peer, Optional<ShortChannelId> id, OutPoint funding) {
        return "channel " + id.map(ShortChannelId::toString).orElseGet(() -> Messages.outPoint(funding)) + " with "
                + (alias(peer).isEmpty() ? peer.toHex().substring(0, KEY_DIGITS) + "..." : alias(peer));
    }
}
