package lnhub.actors.acceptor;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/**
 * What the peer has proposed, unchecked (BOLT 2, open_channel).
 *
 * @param id the temporary one, which the response repeats
 * @param anchors whether it has option_anchors
 * @param zeroConf whether it is to be used before its funding confirms: only if a response or a setting allows it
 * @param zeroFee whether it has zero-fee commitments; with neither format it is refused whatever the response is
 */
public record AcceptorRequest(PublicKey nodeId, Bytes32 chainHash, Bytes32 id, long fundingSat, long pushMsat,
        long dustLimitSat, long maxInFlightMsat, long reserveSat, long minHtlcMsat, int feeratePerKw, int csvDelay,
        int maxAcceptedHtlcs, int flags, boolean anchors, boolean zeroConf, boolean scidAlias, boolean zeroFee) {
}
