package lnhub.protocol.channel.commitment;

import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Accountable;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFailHtlc;
import lnhub.protocol.wire.UpdateFailMalformedHtlc;
import lnhub.protocol.wire.UpdateFee;
import lnhub.protocol.wire.UpdateFulfillHtlc;
import lnhub.protocol.wire.UpdateMessage;

/** A change to the commitments (BOLT 2, "Normal Operation"), as the journal keeps it: without the channel id. */
public sealed interface Update {

    /**
     * @param origin empty on HTLCs that the peer offers
     * @param pathKey of an HTLC inside a blinded path (BOLT 4, "Route Blinding")
     * @param upstreamExpiry see {@link Htlc.Offered}
     */
    record Add(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion, Optional<Origin> origin,
            Optional<PublicKey> pathKey, long upstreamExpiry, Accountable accountable) implements Update {

        /** Outside blinded paths. */
        public Add(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion,
                Optional<Origin> origin) {
            this(id, amountMsat, paymentHash, cltvExpiry, onion, origin, Optional.empty(), 0, Accountable.NO);
        }
    }

    /** The removal of an HTLC that the other side offered. @param settlement never {@code Rejected} */
    record Remove(long id, Settlement settlement) implements Update {
    }

    record Fee(int feeratePerKw) implements Update {
    }

    /** The message that proposes this update. */
    default UpdateMessage toMessage(Bytes32 channelId) {
        return switch (this) {
            case Add add -> new UpdateAddHtlc(channelId, add.id, add.amountMsat, add.paymentHash, add.cltvExpiry,
                    add.onion, ChannelTlvs.ofAdd(add.pathKey, add.accountable));
            case Fee fee -> new UpdateFee(channelId, fee.feeratePerKw, TlvStream.EMPTY);
            case Remove remove -> switch (remove.settlement) {
                case Settlement.Fulfilled f -> new UpdateFulfillHtlc(channelId, remove.id, f.preimage(),
                        ChannelTlvs.ofFulfill(f.attribution(), f.payload()));
                case Settlement.Failed f -> new UpdateFailHtlc(channelId, remove.id, f.reason(),
                        ChannelTlvs.ofAttribution(f.attribution()));
                case Settlement.FailedMalformed f -> new UpdateFailMalformedHtlc(channelId, remove.id,
                        f.sha256OfOnion(), f.failureCode(), TlvStream.EMPTY);
                case Settlement.Rejected r -> throw new IllegalStateException("a rejection has no onion yet");
            };
        };
    }
}
