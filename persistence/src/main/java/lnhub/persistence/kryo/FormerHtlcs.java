package lnhub.persistence.kryo;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Accountable;

/** HTLCs as they were stored without the accountable signal. */
final class FormerHtlcs {
    private FormerHtlcs() {
    }

    record AddV3(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion, Optional<Origin> origin,
            Optional<PublicKey> pathKey, long upstreamExpiry) {
        static AddV3 of(Update.Add add) {
            return new AddV3(add.id(), add.amountMsat(), add.paymentHash(), add.cltvExpiry(), add.onion(), add.origin(),
                    add.pathKey(), add.upstreamExpiry());
        }

        Update.Add now() {
            return new Update.Add(id, amountMsat, paymentHash, cltvExpiry, onion, origin, pathKey, upstreamExpiry,
                    Accountable.NO);
        }
    }

    record ReceivedV3(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion, int stage,
            Optional<Htlc.Removal> removal, Optional<Assignment> assignment, Optional<Settlement> settlement,
            long since, Optional<PublicKey> pathKey) {
        static ReceivedV3 of(Htlc.Received htlc) {
            return new ReceivedV3(htlc.id(), htlc.amountMsat(), htlc.paymentHash(), htlc.cltvExpiry(), htlc.onion(),
                    htlc.stage(), htlc.removal(), htlc.assignment(), htlc.settlement(), htlc.since(), htlc.pathKey());
        }

        Htlc.Received now() {
            return new Htlc.Received(id, amountMsat, paymentHash, cltvExpiry, onion, stage, removal, assignment,
                    settlement, since, pathKey);
        }
    }

    static void register(KryoRegistry.Builder table) {
        table.former(Update.Add.class, 3, AddV3.class, AddV3::now);
        table.former(Htlc.Received.class, 3, ReceivedV3.class, ReceivedV3::now);
    }
}
