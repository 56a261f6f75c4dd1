package lnhub.actors.acceptor;

import java.util.Optional;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.units.Bytes32;

/**
 * An acceptor's decision. An invalid one refuses the channel, and the log says why.
 *
 * @param error sent to the peer when it is refused; may be empty
 * @param closeAddress where a mutual close pays us; empty: the wallet's
 * @param terms what the peer must agree to
 */
public record AcceptorResponse(Bytes32 id, boolean accept, String error, Optional<String> closeAddress,
        FundeeTerms terms) {
}
