package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes;

/** Returns the peer's last {@link PeerStorage} at a new connection (BOLT 1, "Peer storage"). */
public record PeerStorageRetrieval(Bytes blob) implements Message {
    public static final int TYPE = 9;

    @Override
    public int type() {
        return TYPE;
    }
}
