package lnhub.protocol.books;

import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Names an HTLC across the node. A forward has one name on both its channels.
 *
 * @param subject the incoming channel's reference; the payment hash for a payment of our own
 * @param number the incoming HTLC's id; the payment's attempt
 */
public record HtlcName(Bytes32 subject, long number) {
    public static HtlcName incoming(ChannelRef channel, long htlcId) {
        return new HtlcName(channel.value(), htlcId);
    }

    public static HtlcName of(Origin origin) {
        return switch (origin) {
            case Origin.Forwarded forward -> incoming(forward.incoming(), forward.htlcId());
            case Origin.Local payment -> new HtlcName(payment.paymentHash(), payment.attempt());
        };
    }
}
