package lnhub.actors.forward;

import java.util.Optional;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * What has become of an HTLC in this node.
 *
 * @param incoming empty for a payment of the node's own
 * @param outgoing empty for a payment to the node itself
 * @param atMs milliseconds since the epoch
 */
public record HtlcEvent(Optional<Htlc> incoming, Optional<Htlc> outgoing, What what, long atMs) {
    /** The first that a stream tells. */
    public static final HtlcEvent SUBSCRIBED =
            new HtlcEvent(Optional.empty(), Optional.empty(), new What.Subscribed(), 0);

    /** One side of it. @param id 0 of one that was refused before it had any */
    public record Htlc(ShortChannelId channel, long id, long amountMsat, long cltvExpiry) {
    }

    /** Why the outgoing channel could not take it, where the sender is told only temporary_channel_failure. */
    public enum Cause { OTHER, PEER_OFFLINE, ABOVE_MAXIMUM, NO_SLOT, INSUFFICIENT_BALANCE }

    /** What has happened. */
    public sealed interface What {

        /** Nothing yet: what comes from now on is told. */
        record Subscribed() implements What {
        }

        /** It is on its way to the next node. */
        record Offered() implements What {
        }

        /** Somebody further on has refused it. */
        record Failed() implements What {
        }

        record Settled(Bytes32 preimage) implements What {
        }

        /** This node has refused it. @param failureCode as the sender is told (BOLT 4) */
        record Refused(int failureCode, Cause cause) implements What {
            public Refused(int failureCode) {
                this(failureCode, Cause.OTHER);
            }
        }

        /** The incoming one is gone for good. @param onChain whether its channel had ended by then */
        record Ended(boolean settled, boolean onChain) implements What {
        }
    }
}
