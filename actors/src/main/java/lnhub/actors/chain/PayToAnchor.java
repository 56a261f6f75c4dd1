package lnhub.actors.chain;

import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.Truc;

/** The shared anchor of a zero-fee commitment (P2A, BIP 433): anybody can spend it, with an empty witness. */
public final class PayToAnchor {
    private PayToAnchor() {
    }

    public static boolean isIn(ChainTransaction tx) {
        return tx.outputs().stream().anyMatch(output -> output.scriptPubkey().equals(Truc.ANCHOR_SCRIPT));
    }

    /** Whether this is an output of the transaction, and such an anchor. */
    public static boolean isAt(ChainTransaction tx, OutPoint output) {
        return output.txid().equals(tx.txid()) && Integer.toUnsignedLong(output.index()) < tx.outputs().size()
                && tx.outputs().get(output.index()).scriptPubkey().equals(Truc.ANCHOR_SCRIPT);
    }
}
