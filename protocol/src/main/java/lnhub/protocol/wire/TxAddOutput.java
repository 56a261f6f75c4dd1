package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** BOLT 2, "The tx_add_output Message". */
public record TxAddOutput(Bytes32 channelId, long serialId, long amountSat, Bytes script, TlvStream tlvs)
        implements TxConstructionMessage {
    public static final int TYPE = 67;

    @Override
    public int type() {
        return TYPE;
    }
}
