package lnhub.protocol.channel;

import java.util.OptionalInt;

/**
 * The channel that the operator asks us to open. It goes as it is from the API through the peer's entity to the
 * channel.
 *
 * @param pushMsat given to the peer at the start
 * @param feeratePerKw of the funding transaction; empty: as the chain estimates then
 * @param aliasOnly whether channel_type has option_scid_alias
 * @param zeroConf whether it has option_zeroconf
 */
public record OpenRequest(long fundingSat, long pushMsat, boolean announce, OptionalInt feeratePerKw,
        boolean aliasOnly, boolean zeroConf, OpenLimits limits) {

    /** With the basic channel_type and the node's limits. */
    public OpenRequest(long fundingSat, long pushMsat, boolean announce) {
        this(fundingSat, pushMsat, announce, OptionalInt.empty(), false, false, OpenLimits.NONE);
    }

    public OpenRequest withFunding(long sat, OptionalInt perKw) {
        return new OpenRequest(sat, pushMsat, announce, perKw, aliasOnly, zeroConf, limits);
    }
}
