package lnhub.protocol.crypto;

import lnhub.protocol.units.Bytes32;

/** A key that does ECDH without giving out its secret: all that the handshake and the onions need of the node key. */
public interface Ecdh {
    PublicKey publicKey();

    /**
     * The shared secret of BOLT 4 and BOLT 8: SHA-256 of the compressed product of our secret and the point.
     *
     * @throws IllegalArgumentException when the point is not on the curve
     */
    Bytes32 ecdh(PublicKey point);

    /** The same with our secret multiplied by the tweak, as for a blinded node id (BOLT 4, "Route Blinding"). */
    Bytes32 ecdh(PublicKey point, Bytes32 tweak);
}
