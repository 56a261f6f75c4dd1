package lnhub.protocol.claims;

import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.units.Bytes;

/** Which UTXOs of a wallet can pay the fees of claims. */
public final class FeeCoins {
    /** What the least reserve is meant for: 25 sat per virtual byte. */
    private static final int RESERVE_FEERATE_PER_KW = 6_250;

    private FeeCoins() {
    }

    /** Claims spend P2WPKH and taproot UTXOs, and plan with the weight of the first, which is more. */
    public static boolean isSpentByClaims(Bytes script) {
        return script.length() == 22 && script.at(0) == 0 && script.at(1) == 20 || Taproot.isScript(script);
    }

    /** Of a coin, what pays for no claim: the fee of spending it, or all. */
    public static long wastedSat(Bytes script, long amountSat, int feeratePerKw) {
        long feeSat = Math.ceilDiv((long) (Claim.INPUT_WEIGHT + FeeInput.P2WPKH_WITNESS_SIZE) * feeratePerKw, 1000L);
        return isSpentByClaims(script) ? Math.min(amountSat, feeSat) : amountSat;
    }

    /** Whether most of a coin is wasted: anybody can send such ones, and they do not stand for the fee reserve. */
    public static boolean isCrumb(Bytes script, long amountSat) {
        return 2 * wastedSat(script, amountSat, RESERVE_FEERATE_PER_KW) > amountSat;
    }
}
