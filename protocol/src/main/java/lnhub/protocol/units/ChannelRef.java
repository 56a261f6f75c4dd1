package lnhub.protocol.units;

import java.nio.ByteBuffer;

/**
 * Our own name for one of our channels, from before its funding exists until it is forgotten. Random but for its end,
 * chosen by us alone: a peer chooses temporary channel ids, so they can name nothing durable. Its keys derive from its
 * beginning, {@link lnhub.protocol.transactions.ChannelKeys#PATH_SIZE} bytes. That of a channel imported from lnd is
 * not random: see {@link lnhub.protocol.transactions.LndKeyPath}.
 */
public record ChannelRef(Bytes32 value) implements Comparable<ChannelRef> {
    /** How many bytes at the end are those of the peer's node id: by them a channel is kept where its peer is. */
    private static final int OF_PEER = 2;

    /** For a new channel. @param peerNodeId its public key, compressed @param random fresh */
    public static ChannelRef with(byte[] peerNodeId, Bytes32 random) {
        byte[] value = random.toArray();
        System.arraycopy(peerNodeId, peerNodeId.length - OF_PEER, value, value.length - OF_PEER, OF_PEER);
        return new ChannelRef(Bytes32.wrap(value));
    }

    /**
     * Whether both may be channels with the same peer. Of other peers' one in 65,536 seems so, and who looks for a node
     * id that ends like another's has one in a moment.
     */
    public boolean isOfSamePeer(ChannelRef other) {
        return peerMark() == other.peerMark();
    }

    /** What channels have in common that are {@link #isOfSamePeer}: 0 to 65,535. */
    public int peerMark() {
        return ByteBuffer.wrap(value.unsafeArray()).getChar(Bytes32.SIZE - OF_PEER);
    }

    @Override
    public int compareTo(ChannelRef other) {
        return value.compareTo(other.value);
    }

    public String toHex() {
        return value.toHex();
    }

    @Override
    public String toString() {
        return value.toHex().substring(0, 12);
    }
}
