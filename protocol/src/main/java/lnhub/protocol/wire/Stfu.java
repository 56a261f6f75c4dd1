package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes32;

/** Asks for quiescence, or agrees to it (BOLT 2, "Channel Quiescence"). */
public record Stfu(Bytes32 channelId, boolean initiator, TlvStream tlvs) implements SpliceMessage {
    public static final int TYPE = 2;

    @Override
    public int type() {
        return TYPE;
    }
}
