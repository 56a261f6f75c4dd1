package lnhub.routing.fees;

import java.util.List;
import lnhub.protocol.crypto.PublicKey;

/**
 * A payment in a circle that is expected to pay for itself.
 *
 * @param target the peer that it comes back from
 * @param sources the peers that it may leave by
 * @param resalePpm what the amount is expected to earn with the target
 * @param forgonePpm what it would have earned with the sources at most
 * @param maxFeeMsat for the route; at most the difference of the two
 */
public record Rebalance(PublicKey target, List<PublicKey> sources, long amountMsat, long resalePpm, long forgonePpm,
        long maxFeeMsat) {
}
