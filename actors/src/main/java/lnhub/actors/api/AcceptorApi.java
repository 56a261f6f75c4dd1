package lnhub.actors.api;

import java.util.Optional;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/** Lets programs of the operator decide which channels peers may open. */
public interface AcceptorApi {

    /**
     * From soon on the program is told of every channel that a peer wants to open, in any process of the node, and the
     * peer waits for its answer. Each program that is there must accept; one that does not answer in time refuses.
     */
    Acceptor accept(Updates<Request> requests);

    /** Cancelling it refuses what waits for an answer. */
    interface Acceptor extends Subscription {

        /** From any thread. Ignored when nothing waits for it. */
        void answer(Answer answer);
    }

    /**
     * What the peer has proposed, unchecked (BOLT 2, open_channel).
     *
     * @param id       the temporary one, which the answer repeats
     * @param anchors  whether it has option_anchors
     * @param zeroConf whether it is to be used before its funding confirms: only if an answer or a setting allows it
     * @param zeroFee  whether it has zero-fee commitments; with neither format it is refused whatever the answer is
     */
    record Request(PublicKey nodeId, Bytes32 chainHash, Bytes32 id, long fundingSat, long pushMsat, long dustLimitSat,
            long maxInFlightMsat, long reserveSat, long minHtlcMsat, int feeratePerKw, int csvDelay,
            int maxAcceptedHtlcs, int flags, boolean anchors, boolean zeroConf, boolean scidAlias, boolean zeroFee) {
    }

    /**
     * An answer that is not possible refuses the channel; the log says why.
     *
     * @param error        told to the peer when it is refused; may be empty
     * @param closeAddress where a mutual close pays us; empty: the wallet's
     * @param terms        what the peer must agree to
     */
    record Answer(Bytes32 id, boolean accept, String error, Optional<String> closeAddress, FundeeTerms terms) {
    }
}
