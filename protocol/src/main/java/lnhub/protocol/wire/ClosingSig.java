package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The closee's answer to a {@link ClosingComplete}, whose fields it repeats.
 *
 * @param tlvs the signature for the {@link ClosingOutputs} that it has chosen
 */
public record ClosingSig(Bytes32 channelId, Bytes closerScript, Bytes closeeScript, long feeSat, long lockTime,
        TlvStream tlvs) implements ChannelMessage {
    public static final int TYPE = 41;

    @Override
    public int type() {
        return TYPE;
    }
}
