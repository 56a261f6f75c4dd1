package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes32;

/** BOLT 2, "The tx_remove_input and tx_remove_output Messages". */
public record TxRemoveOutput(Bytes32 channelId, long serialId, TlvStream tlvs) implements TxConstructionMessage {
    public static final int TYPE = 69;

    @Override
    public int type() {
        return TYPE;
    }
}
