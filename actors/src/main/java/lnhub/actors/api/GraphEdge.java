package lnhub.actors.api;

import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;

/** @param policy1 what node 1, whose key is the smaller, asks for forwarding from it; empty: not heard of */
public record GraphEdge(ShortChannelId shortChannelId, Optional<OutPoint> channelPoint, PublicKey nodeId1,
        PublicKey nodeId2, long capacitySat, Optional<Policy> policy1, Optional<Policy> policy2) {
}
