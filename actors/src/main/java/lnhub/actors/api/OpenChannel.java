package lnhub.actors.api;

import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;

/**
 * @param pushMsat given to the peer at the start
 * @param closeAddress empty: the wallet's
 * @param format empty: zero-fee commitments where they are possible, else anchors
 */
public record OpenChannel(PublicKey nodeId, long capacitySat, long pushMsat, boolean announce, OptionalInt feeratePerKw,
        OptionalInt remoteCsvDelay, Optional<String> closeAddress, boolean scidAlias, boolean zeroConf,
        Optional<CommitmentFormat> format) {

    /** With the basic channel_type. */
    public OpenChannel(PublicKey nodeId, long capacitySat, long pushMsat, boolean announce,
            OptionalInt feeratePerKw, OptionalInt remoteCsvDelay, Optional<String> closeAddress) {
        this(nodeId, capacitySat, pushMsat, announce, feeratePerKw, remoteCsvDelay, closeAddress, false, false,
                Optional.empty());
    }
}
