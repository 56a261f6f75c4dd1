package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes32;

/** Proposes to replace a splice transaction (BOLT 2, "The tx_init_rbf Message"). */
public record TxInitRbf(Bytes32 channelId, long lockTime, int feeratePerKw, TlvStream tlvs) implements SpliceMessage {
    public static final int TYPE = 72;

    @Override
    public int type() {
        return TYPE;
    }
}
