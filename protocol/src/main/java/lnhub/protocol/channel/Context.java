package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import lnhub.protocol.blinding.Unblinder;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.limits.LimitContext;
import lnhub.protocol.channel.limits.Usage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * The world as a decision may see it; everything that is not the channel's own state.
 *
 * @param blockHeight of the best block known
 * @param heightForDeadlines what the chain's height may be by now; above {@code blockHeight} while the chain cannot be
 *     heard. New HTLCs are judged by it, and none is given up below it; no channel is closed because a chain is
 *     silent
 * @param followedSince the height from which on blocks were told one by one as they came; after an outage or a start
 *     they come all at once, and say nothing of how long anything has waited in a mempool
 * @param nowMs wall clock, milliseconds since the epoch. No deadline of an HTLC is judged by it
 * @param steadyMs of a clock that nobody sets; only differences within one process mean anything
 * @param feeratePerKw what a commitment should pay at the moment, by our estimate
 * @param walletScript where claims pay, and what coins of the wallet do not pay in fees; empty until it was asked for
 * @param cltvExpiryDelta by so many blocks HTLCs upstream outlive those that this channel carries on, at least
 */
public record Context(PublicKey nodeId, int blockHeight, int heightForDeadlines, int followedSince,
        long nowMs, long steadyMs, int feeratePerKw, Feerates feerates, Bytes32 chainHash, ChannelPolicy policy,
        ChannelPublicKeys keys, NodeKey nodeKey, Relay relay, Optional<Bytes> walletScript, int cltvExpiryDelta,
        HtlcRoom room, Capabilities capabilities)
        implements LimitContext, ClaimContext {
    public static final int USUAL_CLTV_EXPIRY_DELTA = 80;

    /** For a node that forwards nothing, or by the usual terms. */
    public Context(PublicKey nodeId, int blockHeight, int heightForDeadlines, int followedSince, long nowMs,
            int feeratePerKw, Feerates feerates, Bytes32 chainHash, ChannelPolicy policy, ChannelPublicKeys keys,
            NodeKey nodeKey, Relay relay, Optional<Bytes> walletScript) {
        this(nodeId, blockHeight, heightForDeadlines, followedSince, nowMs, nowMs, feeratePerKw, feerates, chainHash,
                policy, keys, nodeKey, relay, walletScript, USUAL_CLTV_EXPIRY_DELTA, HtlcRoom.AMPLE,
                new Capabilities(false, false, false));
    }

    /**
     * What the rest of the node can follow.
     *
     * @param receipts whether invoices take a {@link Receipt}
     * @param longOutcomes see {@link LongOutcomes}
     * @param accountable whether that signal can be stored, and so relayed
     */
    public record Capabilities(boolean receipts, boolean longOutcomes, boolean accountable) {
    }

    /** In satoshi per 1,000 weight units. */
    public interface Feerates {

        /** The estimate that confirms within so many blocks, at least 1; never below {@link #mempoolMinimum}. */
        int feerateWithin(int blocks);

        /** What pays less is not taken by any mempool like ours, whatever it is for. */
        int mempoolMinimum();

        /** Whether they are of the latest block; else fees may have risen beyond what they say. */
        default boolean areCurrent() {
            return true;
        }

        /**
         * What the wallet has for the end of a channel, in satoshi; 0: that is not known.
         *
         * @param ownWeight what that would have to pay for already, see {@link lnhub.protocol.channel.limits.ClaimWeight}
         */
        default long claimSat(long ownWeight) {
            return 0;
        }

        /** The {@link lnhub.protocol.channel.limits.ClaimWeight} of all channels of the node. */
        default long admittedWeight() {
            return 0;
        }
    }

    @Override
    public IntUnaryOperator feerateWithin() {
        return feerates::feerateWithin;
    }

    @Override
    public int mempoolMinimum() {
        return feerates.mempoolMinimum();
    }

    @Override
    public long claimSat(long ownWeight) {
        return feerates.claimSat(ownWeight);
    }

    @Override
    public boolean haveSamePeer(ChannelRef one, ChannelRef other) {
        return relay.haveSamePeer(one, other);
    }

    @Override
    public boolean admits(ChannelRef other, List<Usage> usages) {
        return relay.admits(other, usages);
    }

    /** What only the holder of the node's secret can do. */
    public interface NodeKey extends Unblinder {

        /** Peels an onion. One that was seen before, on another HTLC, is refused as a bad one (BOLT 4, replays). */
        PeelResult peel(ChannelRef incoming, long htlcId, Bytes onion, Bytes32 paymentHash,
                Optional<PublicKey> pathKey);

        /** The same for an HTLC whose onion was accepted: whatever others have brought since, it is no replay. */
        PeelResult peelAccepted(Bytes onion, Bytes32 paymentHash, Optional<PublicKey> pathKey);
    }
}
