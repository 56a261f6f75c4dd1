package lnhub.routing.gossip;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/**
 * The numbers behind {@link NetworkView}.
 *
 * @param chainHash the only chain whose gossip is kept
 * @param nodeId our own: our updates are not rate-limited and our channels not pruned
 * @param updateBurst how many messages of one signer are accepted at once, per direction or node
 * @param updateRefillSeconds after which time one more is
 * @param maxWaiting channels that may wait for the chain's answer
 * @param confirmations before a channel's announcement is believed
 * @param maxGraphBytes by reckoning; beyond that channels of others give way
 */
public record GossipRules(
        Bytes32 chainHash, PublicKey nodeId, int updateBurst, int updateRefillSeconds, int maxWaiting,
        int confirmations, long maxGraphBytes) {
    /** BOLT 7, "Recommendation on Pruning Stale Entries": two weeks. */
    public static final long STALE_SECONDS = 1_209_600;
    /** How far in the future a timestamp may lie before it is "unreasonably far". */
    public static final long FUTURE_SECONDS = 86_400;
    /** BOLT 7: a channel is forgotten that many blocks after its funding output was spent. */
    public static final int FORGET_BLOCKS = 72;
    /** BOLT 7: confirmations before a channel may be announced. */
    private static final int CONFIRMATIONS = 6;
    /** Feature fields, addresses and unknown fields beyond this make a message too long to keep and relay. */
    public static final int MAX_FIELD_BYTES = 1_024;
    /** Three times the network of 2026. No part of the heap: the members of a node are to keep the same channels. */
    public static final long MAX_GRAPH_BYTES = 384L << 20;

    public GossipRules {
        if (updateBurst < 1 || updateRefillSeconds < 1 || maxWaiting < 1) {
            throw new IllegalArgumentException("burst, refill time and waiting channels must be positive, are "
                    + updateBurst + ", " + updateRefillSeconds + ", " + maxWaiting);
        }
    }

    /** How many unchecked channels are kept: 98,304 by the standard rules, twice the network of 2026. */
    public long maxUnchecked() {
        return maxGraphBytes / 4_096;
    }

    /** Whether nobody takes a message with this timestamp. */
    public static boolean isFuture(long timestamp, long nowSeconds) {
        return timestamp - nowSeconds > FUTURE_SECONDS;
    }

    /**
     * Whether a message replaces a known one. What is from the future a wrong clock has made, or let in while it was
     * wrong: anything else is better.
     */
    public static boolean isNewer(long timestamp, long known, long nowSeconds) {
        boolean wasFuture = isFuture(known, nowSeconds);
        return wasFuture == isFuture(timestamp, nowSeconds) ? timestamp > known : wasFuture;
    }

    /** Ten changes at once and one more every ten minutes; 5,000 channels waiting. */
    public static GossipRules standard(Bytes32 chainHash, PublicKey nodeId) {
        return new GossipRules(chainHash, nodeId, 10, 600, 5_000, CONFIRMATIONS, MAX_GRAPH_BYTES);
    }

    /** The same for a chain that is buried faster, such as a private one. */
    public GossipRules withConfirmations(int other) {
        return new GossipRules(chainHash, nodeId, updateBurst, updateRefillSeconds, maxWaiting, other, maxGraphBytes);
    }
}
