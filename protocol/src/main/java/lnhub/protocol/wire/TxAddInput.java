package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * BOLT 2, "The tx_add_input Message".
 *
 * @param prevTx the transaction with the output that is spent; empty for the channel's funding output
 */
public record TxAddInput(Bytes32 channelId, long serialId, Bytes prevTx, long prevTxVout, long sequence, TlvStream tlvs)
        implements TxConstructionMessage {
    public static final int TYPE = 66;

    @Override
    public int type() {
        return TYPE;
    }
}
