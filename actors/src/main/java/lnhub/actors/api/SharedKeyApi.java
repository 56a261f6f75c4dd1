package lnhub.actors.api;

import java.util.OptionalInt;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/** ECDH with the node's keys, for programs that derive a secret of their own from it. */
public interface SharedKeyApi {
    /**
     * The SHA-256 of the shared point.
     *
     * @param applicationIndex of a key that serves nothing else; empty: the node key
     */
    Bytes32 with(PublicKey point, OptionalInt applicationIndex);
}
