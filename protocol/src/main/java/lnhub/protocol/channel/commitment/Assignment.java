package lnhub.protocol.channel.commitment;

import java.util.List;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** Where an incoming HTLC goes. Recorded before anybody is told of it: at most one outgoing HTLC per incoming one. */
public sealed interface Assignment {

    /** The secret its onion was peeled with: failures are encrypted with it on their way back (BOLT 4). */
    Bytes32 sharedSecret();

    /** When it was first assigned, since the epoch: its hold time begins. 0 if that is not known. */
    long sinceMs();

    /**
     * To another of our channels.
     *
     * @param outgoing only its recorded refusal allows another one
     * @param refused the channels that have refused before: each is tried once
     * @param blinded whether it is in a blinded path, as its introduction node or further in
     */
    record ToChannel(Bytes32 sharedSecret, ChannelRef outgoing, long amountOutMsat, List<ChannelRef> refused,
            long sinceMs, boolean blinded) implements Assignment {
        public ToChannel(Bytes32 sharedSecret, ChannelRef outgoing, long amountOutMsat, List<ChannelRef> refused) {
            this(sharedSecret, outgoing, amountOutMsat, refused, 0, false);
        }
    }

    /** To this node itself. */
    record ToPayee(Bytes32 sharedSecret, long sinceMs) implements Assignment {
        public ToPayee(Bytes32 sharedSecret) {
            this(sharedSecret, 0);
        }
    }
}
