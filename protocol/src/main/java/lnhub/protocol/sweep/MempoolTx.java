package lnhub.protocol.sweep;

import java.util.List;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** A transaction in the mempool that spends a requested output or a UTXO of the wallet. */
public record MempoolTx(Bytes32 txid, List<OutPoint> inputs, long feeSat, long weight) {

    public MempoolTx {
        inputs = List.copyOf(inputs);
    }

    long feeratePerKw() {
        return feeSat * 1000 / weight;
    }
}
