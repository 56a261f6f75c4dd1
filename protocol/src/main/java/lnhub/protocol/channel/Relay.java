package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.limits.Usage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** Chooses the channel that carries an HTLC on, by what the onion asks for and by our policies. */
public interface Relay {
    /** What an HTLC is refused with when no channel_update is at hand. */
    FailureMessage BUSY = new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY);


    /**
     * @param refused channels that have already refused this HTLC
     * @param blockHeight that the chain may have reached, by which deadlines are to be judged
     */
    Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused, int blockHeight);

    /** One of our channels with this peer, for a blinded path that names the next node by its id. */
    default Optional<ShortChannelId> channelWith(PublicKey peer) {
        return Optional.empty();
    }

    /** With fewer until its outgoing expiry an HTLC is declined. */
    default int minimumBlocksLeft() {
        return 0;
    }

    /** The same rules for what comes by one channel, which may have terms of its own. */
    default Relay from(ChannelRef incoming) {
        return this;
    }

    /**
     * What a payer is told whose HTLC goes no further for now. With our channel_update, as soon as there is one: Eclair
     * up to 0.10 cannot read a temporary_channel_failure without, and then avoids every node on the way.
     *
     * @param named the channel that its onion asks for
     */
    default FailureMessage busy(ShortChannelId named) {
        return BUSY;
    }

    /** Whether somebody outside this node decides what goes on: then each HTLC waits for him, see {@code Holding}. */
    default boolean isHolding() {
        return false;
    }

    /** The same, or he may be back in a moment: what has waited for him waits on, since he may have paid for it. */
    default boolean mayHoldAgain() {
        return isHolding();
    }

    /** Whether two channels of ours are with the same peer, by their names where nothing else is known of them. */
    default boolean haveSamePeer(ChannelRef one, ChannelRef other) {
        return one.isOfSamePeer(other);
    }

    /** Whether a forward that also uses the other channel may take so much of the one that {@link #from} named. */
    default boolean admits(ChannelRef other, List<Usage> usages) {
        return true;
    }

    sealed interface Choice {
        record Via(ChannelRef outgoing) implements Choice {
        }

        record Decline(FailureMessage failure) implements Choice {
        }
    }
}
