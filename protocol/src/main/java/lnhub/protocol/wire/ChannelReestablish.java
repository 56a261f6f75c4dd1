package lnhub.protocol.wire;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/** BOLT 2, "Message Retransmission". */
public record ChannelReestablish(
        Bytes32 channelId,
        long nextCommitmentNumber,
        long nextRevocationNumber,
        Bytes32 yourLastPerCommitmentSecret,
        PublicKey myCurrentPerCommitmentPoint,
        TlvStream tlvs) implements ChannelMessage {
    public static final int TYPE = 136;
    /** What LDK gives for its point when it answers for a channel that it does not have. */
    public static final PublicKey NO_POINT = PublicKey.fromHex("02".repeat(PublicKey.SIZE));

    /** Numbers that no peer can go on from: it publishes its commitment, also one that does not for an error. */
    public static ChannelReestablish zeros(Bytes32 channelId, PublicKey point) {
        return new ChannelReestablish(channelId, 0, 0, Bytes32.ZEROES, point, TlvStream.EMPTY);
    }

    @Override
    public int type() {
        return TYPE;
    }

    /** Whether nothing was signed since the opening. */
    public boolean mayBePending() {
        return nextCommitmentNumber == 1;
    }

    /** Without its extension, which may be long: the numbers alone can prove a loss of data. */
    public ChannelReestablish bare() {
        return new ChannelReestablish(channelId, nextCommitmentNumber, nextRevocationNumber,
                yourLastPerCommitmentSecret, myCurrentPerCommitmentPoint, TlvStream.EMPTY);
    }
}
