package lnhub.protocol.transactions;

import lnhub.protocol.units.Bytes;

/** An output of a transaction: its value in satoshi and the script it pays to. */
public record TransactionOutput(long amountSat, Bytes scriptPubkey) implements Comparable<TransactionOutput> {
    /** OP_0 and 32 bytes. */
    private static final int P2WSH_SIZE = 34;

    /** BOLT 3, "Transaction Output Ordering": by value, then by script, a prefix before what it begins. */
    @Override
    public int compareTo(TransactionOutput other) {
        int byAmount = Long.compare(amountSat, other.amountSat);
        return byAmount != 0 ? byAmount : scriptPubkey.compareTo(other.scriptPubkey);
    }

    /** As each HTLC output is, and what an HTLC transaction pays to (BOLT 3). */
    public boolean mayBeP2wsh() {
        return scriptPubkey.length() == P2WSH_SIZE;
    }

    /** Of witness version 0: a taproot output has the same size (BIP 141). */
    public boolean isP2wsh() {
        return mayBeP2wsh() && scriptPubkey.unsafeArray()[0] == 0;
    }

    /** Whether it pays a witness program, so that its spender cannot change the txid (BIP 141). */
    public boolean isSegwit() {
        int length = scriptPubkey.length();
        return length >= 4 && length <= 42 && scriptPubkey.at(1) == length - 2
                && (scriptPubkey.at(0) == Op.ZERO || scriptPubkey.at(0) >= Op.ONE && scriptPubkey.at(0) <= Op.SIXTEEN);
    }
}
