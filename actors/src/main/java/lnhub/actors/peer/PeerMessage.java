package lnhub.actors.peer;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;

/**
 * A message between a program beside this node and one beside a peer.
 *
 * @param peer whom it is for, or who has sent it
 * @param type {@link #FIRST_TYPE} to 65,535
 */
public record PeerMessage(PublicKey peer, int type, Bytes data) {
    /** From here on types are left to applications (BOLT 1, "Lightning Message Format"). */
    public static final int FIRST_TYPE = 32_768;
    /** What a message of 65,535 bytes has room for beside its type. */
    public static final int MAX_BYTES = 65_533;
}
