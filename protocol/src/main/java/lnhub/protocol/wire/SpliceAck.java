package lnhub.protocol.wire;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/** Accepts a splice (BOLT 2, "The splice_ack Message"). */
public record SpliceAck(Bytes32 channelId, long contributionSat, PublicKey fundingKey, TlvStream tlvs)
        implements SpliceMessage {
    public static final int TYPE = 81;

    @Override
    public int type() {
        return TYPE;
    }
}
