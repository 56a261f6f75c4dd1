package lnhub.protocol.interactivetx;

import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes;

/** Weights for the fee that each side owes (BOLT 3, "Calculating Fees for Collaborative Transaction Construction"). */
public final class TxWeights {
    /** Version, marker and flag, both counts and the lock time. */
    public static final int COMMON_FIELDS = 42;
    /** The funding output, a P2WSH. */
    public static final int SHARED_OUTPUT = 4 * (8 + 1 + 34);
    /** Bitcoin Core's MAX_STANDARD_TX_WEIGHT. */
    static final int MAX_STANDARD = 400_000;

    private static final int BARE_INPUT = 4 * (36 + 1 + 4);
    /** With two signatures of 73 bytes, the longest. */
    static final int LONGEST_SHARED_INPUT = BARE_INPUT + 1 + 1 + 2 * (1 + 73) + 1 + 71;
    /** What we pay for. Core Lightning counts the number of witness items twice, and aborts for less. */
    public static final int SHARED_INPUT = LONGEST_SHARED_INPUT + 1;
    /** With the shortest that signers make as a rule, so that no honest peer is refused for a few units. */
    static final int LEAST_SHARED_INPUT = LONGEST_SHARED_INPUT - 4;
    private static final int LEAST_V0_WITNESS = 107;
    private static final int TAPROOT_KEY_WITNESS = 66;

    private TxWeights() {
    }

    /** What an input that spends this witness program weighs at least. */
    static int leastInput(Bytes script) {
        return BARE_INPUT + (script.at(0) == 0 ? LEAST_V0_WITNESS : TAPROOT_KEY_WITNESS);
    }

    /** What we pay for an input of the wallet. Peers reckon with a P2WPKH witness also for taproot. */
    public static int walletInput() {
        return FeeInput.P2WPKH_WEIGHT;
    }

    public static long feeSat(long weight, int feeratePerKw) {
        return Math.ceilDiv(weight * feeratePerKw, 1000);
    }
}
