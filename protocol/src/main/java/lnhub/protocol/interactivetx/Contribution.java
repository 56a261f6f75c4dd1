package lnhub.protocol.interactivetx;

import java.util.List;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * What we bring to a transaction, apart from the shared input and output.
 *
 * @param sat what our channel balance gains; negative for a splice-out
 * @param inputs confirmed UTXOs of the wallet
 */
public record Contribution(long sat, List<WalletInput> inputs, List<TransactionOutput> outputs) {
    public static final Contribution NONE = new Contribution(0, List.of(), List.of());

    /** @param prevTx the whole transaction that has the output: it shows the peer that the input is segwit */
    public record WalletInput(Bytes prevTx, int index) {
        /** What fits into tx_add_input beside its other fields. */
        public static final int MAX_PREV_TX_BYTES = 65_483;
    }
}
