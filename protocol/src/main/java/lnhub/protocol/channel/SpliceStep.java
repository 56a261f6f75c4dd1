package lnhub.protocol.channel;

import java.util.Optional;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.interactivetx.TxNegotiation;

/** How far a splice has got on this connection, while the channel is quiescent or becoming so. */
public sealed interface SpliceStep {
    /** The operator's request, until the negotiated transaction is recorded. */
    default Optional<SpliceRequest> pendingRequest() {
        return switch (this) {
            case Requested(SpliceRequest request) -> Optional.of(request);
            case Proposed proposed -> Optional.of(proposed.request());
            case Building building -> building.request();
            case None _, Signing _, Aborting _, Over _, Resumed _ -> Optional.empty();
        };
    }

    /** Nothing is proposed. */
    record None() implements SpliceStep {
    }

    /** We propose it once the channel is quiescent. */
    record Requested(SpliceRequest request) implements SpliceStep {
    }

    /** We have sent splice_init or tx_init_rbf. */
    record Proposed(SpliceRequest request, long lockTime) implements SpliceStep {
    }

    /** Inputs and outputs are being added. @param request empty if the peer began */
    record Building(TxNegotiation negotiation, PublicKey remoteKey, Optional<SpliceRequest> request)
            implements SpliceStep {
    }

    /** The transaction is recorded, and its signatures are being exchanged. */
    record Signing() implements SpliceStep {
    }

    /** We have sent tx_abort. What the peer sends of that splice before its echo is ignored. */
    record Aborting() implements SpliceStep {
    }

    /** Updates may flow again: what has waited is proposed next. */
    record Over() implements SpliceStep {
    }

    /** The pause is over, and HTLCs of ours with lower ids than this were waiting for the peer during it. */
    record Resumed(long atMs, long nextOfferedId) implements SpliceStep {
    }
}
