package lnhub.node.bitcoind;

import fr.acinq.bitcoin.Bitcoin;
import fr.acinq.bitcoin.Block;
import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ByteVector32;
import fr.acinq.bitcoin.OutPoint;
import fr.acinq.bitcoin.PrivateKey;
import fr.acinq.bitcoin.Satoshi;
import fr.acinq.bitcoin.Script;
import fr.acinq.bitcoin.ScriptElt;
import fr.acinq.bitcoin.SigHash;
import fr.acinq.bitcoin.SigVersion;
import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxHash;
import fr.acinq.bitcoin.TxIn;
import fr.acinq.bitcoin.TxOut;
import java.util.List;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;

/** Coins of one well-known P2WPKH key, and transactions that spend them, made by bitcoin-kmp and not by our wallet. */
public final class TestMoney {
    public static final long FINAL = 0xFFFFFFFFL;
    private static final long REPLACEABLE = 0xFFFFFFFDL;
    private static final PrivateKey KEY = new PrivateKey(ByteVector32.fromValidHex("42".repeat(32)));
    public static final Bytes SCRIPT = Bytes.wrap(Script.write(Script.pay2wpkh(KEY.publicKey())));
    public static final String ADDRESS = Bitcoin.computeP2WpkhAddress(KEY.publicKey(), Block.RegtestGenesisBlock.hash);

    /** Nobody's. Branches are mined to it: bitcoind would make, and refuse, the very block it was told to forget. */
    public static final String ELSEWHERE = Bitcoin.computeP2WpkhAddress(
            new PrivateKey(ByteVector32.fromValidHex("43".repeat(32))).publicKey(), Block.RegtestGenesisBlock.hash);

    private TestMoney() {
    }

    public static TxOut pay(long amountSat) {
        return new TxOut(new Satoshi(amountSat), SCRIPT.toArray());
    }

    public static TxOut pay(long amountSat, Bytes script) {
        return new TxOut(new Satoshi(amountSat), script.toArray());
    }

    /** Unsigned, spending output 0 of each parent. */
    public static Transaction unsigned(long version, long lockTime, long sequence, Transaction parent,
            TxOut... outputs) {
        return new Transaction(version, List.of(new TxIn(new OutPoint(parent, 0), sequence)), List.of(outputs),
                lockTime);
    }

    /** Spends a parent's output 0, which belongs to the key. */
    public static Transaction spend(Transaction parent, TxOut... outputs) {
        return sign(unsigned(2, 0, REPLACEABLE, parent, outputs), parent);
    }

    public static Transaction sign(Transaction tx, Transaction parent) {
        return sign(tx, 0, parent);
    }

    /** Signs an input that spends a parent's output 0, which belongs to the key. */
    public static Transaction sign(Transaction tx, int index, Transaction parent) {
        Satoshi amount = parent.txOut.getFirst().amount;
        byte[] signature = tx.signInput(index, Script.write(Script.pay2pkh(KEY.publicKey())), SigHash.SIGHASH_ALL,
                amount, SigVersion.SIGVERSION_WITNESS_V0, KEY);
        return tx.updateWitness(index, Script.witnessPay2wpkh(KEY.publicKey(), new ByteVector(signature)));
    }

    /** Like a zero-fee commitment: the key's output 0, and a P2A anchor as output 1. */
    public static Transaction withAnchor(Transaction coin, long anchorSat, long feeSat) {
        long restSat = coin.txOut.getFirst().amount.toLong() - anchorSat - feeSat;
        return sign(unsigned(3, 0, REPLACEABLE, coin, pay(restSat), pay(anchorSat, Truc.ANCHOR_SCRIPT)), coin);
    }

    /** An unsigned input that spends a parent's output 0. */
    public static TxIn input(Transaction parent) {
        return new TxIn(new OutPoint(parent, 0), REPLACEABLE);
    }

    public static TxIn input(lnhub.protocol.transactions.OutPoint outPoint) {
        return new TxIn(new OutPoint(new TxHash(new ByteVector32(outPoint.txid().toArray())), outPoint.index()),
                REPLACEABLE);
    }

    public static Transaction of(ChainTransaction tx) {
        return Transaction.read(tx.raw().toArray());
    }

    public static Bytes raw(Transaction tx) {
        return Bytes.wrap(Transaction.write(tx));
    }

    public static lnhub.protocol.transactions.OutPoint outPoint(Transaction tx, int index) {
        return new lnhub.protocol.transactions.OutPoint(txid(tx), index);
    }

    public static lnhub.protocol.units.Bytes32 txid(Transaction tx) {
        TxHash hash = tx.hash;
        return lnhub.protocol.units.Bytes32.wrap(hash.value.toByteArray());
    }

    public static Bytes script(List<? extends ScriptElt> script) {
        return Bytes.wrap(Script.write(script));
    }
}
