package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The closer's proposal of a closing transaction whose fee it pays (BOLT 2, "Closing Negotiation: closing_complete and
 * closing_sig").
 *
 * @param tlvs a signature for each of the {@link ClosingOutputs} that it offers
 */
public record ClosingComplete(Bytes32 channelId, Bytes closerScript, Bytes closeeScript, long feeSat, long lockTime,
        TlvStream tlvs) implements ChannelMessage {
    public static final int TYPE = 40;

    @Override
    public int type() {
        return TYPE;
    }

    public ClosingSig answer(TlvStream signature) {
        return new ClosingSig(channelId, closerScript, closeeScript, feeSat, lockTime, signature);
    }
}
