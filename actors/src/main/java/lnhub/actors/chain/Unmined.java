package lnhub.actors.chain;

import lnhub.protocol.claims.ClaimRequest.Unconfirmed;

/**
 * What a transaction of the mempool weighs and pays.
 *
 * @param withAncestors with all that must be in a block before it
 * @param descendantsFeeSat what all pay that spend its outputs, or theirs
 */
public record Unmined(Unconfirmed alone, Unconfirmed withAncestors, long descendantsFeeSat) {

    /** Without descendants. */
    public Unmined(Unconfirmed alone, Unconfirmed withAncestors) {
        this(alone, withAncestors, 0);
    }

    /** Alone, or with what it waits for: whichever lacks more to pay at this rate. */
    public Unconfirmed worst(int feeratePerKw) {
        return lacks(withAncestors, feeratePerKw) > lacks(alone, feeratePerKw) ? withAncestors : alone;
    }

    private static long lacks(Unconfirmed paid, int feeratePerKw) {
        return feeratePerKw * paid.weight() - paid.feeSat() * 1000;
    }
}
