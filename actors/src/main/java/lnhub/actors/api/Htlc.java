package lnhub.actors.api;

import java.util.Optional;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** @param lockedIn irrevocably committed on both sides */
public record Htlc(boolean incoming, long id, long amountMsat, Bytes32 paymentHash, int cltvExpiry, boolean lockedIn,
        Optional<ShortChannelId> forwardingChannel) {
}
