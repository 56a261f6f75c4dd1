package lnhub.protocol.books;

import java.util.Optional;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;

/** What people know a channel by: its latest funding, and its peer. */
public record ChannelLabel(PublicKey peer, Optional<ShortChannelId> id, OutPoint funding, long capacitySat) {
    static ChannelLabel of(Funded funded) {
        return new ChannelLabel(funded.params().remoteNodeId(), funded.routingId(), funded.funding().outPoint(),
                funded.funding().capacitySat());
    }
}
