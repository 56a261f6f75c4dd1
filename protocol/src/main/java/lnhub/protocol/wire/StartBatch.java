package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes32;

/** The next messages belong together (BOLT 2, "Batching channel messages"). */
public record StartBatch(Bytes32 channelId, int batchSize, TlvStream tlvs) implements SpliceMessage {
    public static final int TYPE = 127;

    @Override
    public int type() {
        return TYPE;
    }
}
