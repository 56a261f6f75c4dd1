package lnhub.protocol.sweep;

import java.util.List;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * A transaction in the mempool that spends a requested output or a UTXO of the wallet, or a commitment of the peer's.
 *
 * @param inputs none for a commitment
 * @param feeSat with that of its descendants
 */
public record MempoolTx(Bytes32 txid, List<OutPoint> inputs, long feeSat, long weight) {

    public MempoolTx {
        inputs = List.copyOf(inputs);
    }

    long feeratePerKw() {
        return feeSat * 1000 / weight;
    }
}
