package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes32;

/** The splice transaction is deep enough for the sender (BOLT 2, "Splice Completion"). */
public record SpliceLocked(Bytes32 channelId, Bytes32 spliceTxid, TlvStream tlvs) implements SpliceMessage {
    public static final int TYPE = 77;

    @Override
    public int type() {
        return TYPE;
    }
}
