package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes32;

/** The sender has nothing more to add (BOLT 2, "The tx_complete Message"). */
public record TxComplete(Bytes32 channelId, TlvStream tlvs) implements TxConstructionMessage {
    public static final int TYPE = 70;

    @Override
    public int type() {
        return TYPE;
    }
}
