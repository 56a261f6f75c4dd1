package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes32;

/** Accepts a replacement (BOLT 2, "The tx_ack_rbf Message"). */
public record TxAckRbf(Bytes32 channelId, TlvStream tlvs) implements SpliceMessage {
    public static final int TYPE = 73;

    @Override
    public int type() {
        return TYPE;
    }
}
