package lnhub.protocol.transactions;

import lnhub.protocol.units.Bytes;

/**
 * What mempools ask of version 3 transactions (BIP 431), and the anchor that goes with them (BIP 433). Such a
 * transaction has at most one unconfirmed parent or child, which has version 3 too.
 */
public final class Truc {
    public static final int VERSION = 3;
    /** 10,000 virtual bytes. */
    public static final int MAX_WEIGHT = 40_000;
    /** 1,000 virtual bytes, for one that spends an unconfirmed output. */
    public static final int MAX_CHILD_WEIGHT = 4_000;
    /** Pay-to-anchor: anybody can spend it, with an empty witness. */
    public static final Bytes ANCHOR_SCRIPT = Bytes.fromHex("51024e73");
    /** Its dust threshold. With less in it, its transaction is relayed only without a fee, and with a child. */
    public static final long MAX_ANCHOR_SAT = 240;

    private Truc() {
    }
}
