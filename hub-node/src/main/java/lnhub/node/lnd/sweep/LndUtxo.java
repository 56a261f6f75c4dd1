package lnhub.node.lnd.sweep;

import fr.acinq.bitcoin.OutPoint;
import fr.acinq.bitcoin.Satoshi;
import fr.acinq.bitcoin.TxId;
import fr.acinq.bitcoin.TxOut;
import lnhub.protocol.crypto.PrivateKey;

/**
 * A confirmed output of lnd's wallet, with its key.
 *
 * @param txid as bitcoind prints it
 */
record LndUtxo(String txid, int index, long amountSat, AddressType type, PrivateKey key) {
    /** As txid:index. */
    String name() {
        return txid + ":" + index;
    }

    OutPoint outPoint() {
        return new OutPoint(new TxId(txid), index);
    }

    TxOut output() {
        return new TxOut(new Satoshi(amountSat), type.script(signingKey().publicKey()));
    }

    fr.acinq.bitcoin.PrivateKey signingKey() {
        return new fr.acinq.bitcoin.PrivateKey(key.unsafeArray());
    }
}
