package lnhub.actors.api;

import java.util.Optional;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;

/** The fees of one channel. */
public record ChannelFee(OutPoint channelPoint, Optional<ShortChannelId> shortChannelId, long feeBaseMsat,
        long feeProportionalMillionths, RoutingApi.InboundFee inbound) {
}
