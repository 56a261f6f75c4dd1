package lnhub.routing.gossip;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.TlvCodec;

/**
 * Whether everybody can decode a message. lnd ends the connection over which one comes that it cannot, whoever has
 * signed it, and again at the next: what a stranger has made so must not go on from here.
 */
final class Readable {
    /** "must_be_one": without it lnd takes htlc_maximum_msat for the beginning of the extension. */
    private static final int HAS_MAXIMUM = 1;
    /** lnd's fees for what comes in: two numbers of 4 bytes. */
    private static final long INBOUND_FEE = 55_555;
    private static final int INBOUND_FEE_BYTES = 8;
    /** With this feature lnd looks for a taproot output, and bans who has told it of a hundred others. */
    private static final int LNDS_TAPROOT = 180;

    private Readable() {
    }

    /** @param extension what follows the fields that are known */
    static boolean isStream(Bytes extension) {
        return extension.isEmpty() || TlvCodec.records(extension).isPresent();
    }

    static boolean is(ChannelAnnouncement m) {
        return isStream(m.extra()) && !m.features().supports(LNDS_TAPROOT);
    }

    static boolean is(ChannelUpdate m) {
        if ((m.messageFlags() & HAS_MAXIMUM) == 0) {
            return false;
        }
        return m.extra().isEmpty() || TlvCodec.records(m.extra()).filter(records -> records.get(INBOUND_FEE)
                .map(fee -> fee.length() == INBOUND_FEE_BYTES).orElse(true)).isPresent();
    }
}
