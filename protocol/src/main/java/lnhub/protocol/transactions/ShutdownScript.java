package lnhub.protocol.transactions;

import lnhub.protocol.units.Bytes;

/** The scripts a closing transaction may pay to. */
public final class ShutdownScript {
    private static final int PUSHDATA1 = 76;

    private ShutdownScript() {
    }

    /**
     * Whether a scriptpubkey has a form that shutdown and upfront_shutdown_script allow (BOLT 2, "Closing Initiation:
     * shutdown"): P2WPKH, P2WSH, or a later segwit version.
     *
     * @param anySegwit whether option_shutdown_anysegwit is negotiated
     */
    public static boolean isAcceptable(Bytes script, boolean anySegwit) {
        return isP2wpkh(script) || isP2wsh(script) || anySegwit && isLaterSegwit(script);
    }

    /** OP_RETURN and a single push of 6 to 80 bytes, which option_simple_close allows (the same place). */
    public static boolean isOpReturn(Bytes script) {
        int length = script.length();
        return length >= 8 && length <= 83 && script.at(0) == Op.RETURN && (length <= 77 ? script.at(1) == length - 2
                : script.at(1) == PUSHDATA1 && script.at(2) == length - 3 && length >= 79);
    }

    /** P2PKH or P2SH: "may be accepted for backwards-compatibility" of peers that still send them (the same place). */
    public static boolean isOfOldKind(Bytes script) {
        return isP2pkh(script) || isP2sh(script);
    }

    /**
     * Below this value an output to a script is not relayed (BOLT 3, "Dust Limits"); 0 for OP_RETURN.
     * A script of none of the listed forms gets the P2PKH value, the highest of them.
     */
    public static long dustThresholdSat(Bytes script) {
        if (isP2wpkh(script)) {
            return 294;
        }
        if (isP2wsh(script)) {
            return 330;
        }
        if (script.equals(Truc.ANCHOR_SCRIPT)) {
            return Truc.MAX_ANCHOR_SAT;
        }
        if (isLaterSegwit(script)) {
            return 354;
        }
        if (isP2sh(script)) {
            return 540;
        }
        return script.length() > 0 && script.at(0) == Op.RETURN ? 0 : 546;
    }

    private static boolean isP2wpkh(Bytes script) {
        return script.length() == 22 && script.at(0) == Op.ZERO && script.at(1) == 20;
    }

    public static boolean isP2wsh(Bytes script) {
        return script.length() == 34 && script.at(0) == Op.ZERO && script.at(1) == 32;
    }

    /** OP_1 to OP_16 and a single push of 2 to 40 bytes. */
    private static boolean isLaterSegwit(Bytes script) {
        return script.length() >= 4 && script.length() <= 42
                && script.at(0) >= Op.ONE && script.at(0) <= Op.SIXTEEN
                && script.at(1) == script.length() - 2;
    }

    private static boolean isP2pkh(Bytes script) {
        return script.length() == 25 && script.at(0) == Op.DUP && script.at(1) == Op.HASH160 && script.at(2) == 20
                && script.at(23) == Op.EQUALVERIFY && script.at(24) == Op.CHECKSIG;
    }

    private static boolean isP2sh(Bytes script) {
        return script.length() == 23 && script.at(0) == Op.HASH160 && script.at(1) == 20 && script.at(22) == Op.EQUAL;
    }
}
