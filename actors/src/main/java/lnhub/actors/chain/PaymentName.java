package lnhub.actors.chain;

import java.nio.charset.StandardCharsets;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What a {@link Wallet} knows a request to pay by. One half stands for the id that the payer has given it, the other
 * for what it asks for: so a request that is repeated is told from an id that is used again for something else.
 */
public final class PaymentName {
    private static final int HALF = Bytes32.SIZE / 2;

    private PaymentName() {
    }

    /** @param terms who shall get how much; not the fee rate or the coins, which a payer may choose anew */
    public static Bytes32 of(String requestId, String terms) {
        byte[] name = hash(requestId);
        System.arraycopy(hash(terms), HALF, name, HALF, HALF);
        return Bytes32.wrap(name);
    }

    /** The same for all names that were made of one request id. */
    public static Bytes id(Bytes32 name) {
        return name.toBytes().slice(0, HALF);
    }

    private static byte[] hash(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.UTF_8)).toArray();
    }
}
