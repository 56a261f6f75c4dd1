package lnhub.actors.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/**
 * @param timeout no new attempt is made after it
 * @param maxParts 1: no splitting
 * @param cltvLimit how many blocks above the tip the whole route may lock
 * @param outgoingChannels empty: any
 * @param inFlightUpdates false: only the last update is wanted
 * @param toItself whether this node may be the destination: to move money from one channel into another
 * @param lastHop of such a payment, with whom it comes back; empty: with anybody
 * @param records for applications of the payee, by type
 * @param maxPartMsat the most that one part may bring
 */
public record SendPayment(PaymentTarget target, long feeLimitMsat, Duration timeout, int maxParts,
        OptionalInt cltvLimit, List<ShortChannelId> outgoingChannels, boolean inFlightUpdates, boolean toItself,
        Optional<PublicKey> lastHop, Map<Long, Bytes> records, long maxPartMsat) {
}
