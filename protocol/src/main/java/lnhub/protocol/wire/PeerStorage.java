package lnhub.protocol.wire;

import lnhub.protocol.units.Bytes;

/** Asks the peer to keep this in place of what it has kept for us (BOLT 1, "Peer storage"). */
public record PeerStorage(Bytes blob) implements Message {
    public static final int TYPE = 7;
    public static final int MAX_BLOB = 65_531;

    @Override
    public int type() {
        return TYPE;
    }
}
