package lnhub.actors.wallet;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;

/** What the {@link Sweeper} needs of a wallet. */
public interface FeeUtxos {

    /**
     * Confirmed P2WPKH UTXOs that are free, and those that are kept for fees until a block spends them. Where these are
     * no more than the fee reserve, also the UTXOs of payments that are lost or displaced.
     */
    CompletionStage<List<FeeInput>> feeUtxos();

    /**
     * From now on these, and no others, are kept from payments and leases, over restarts too.
     *
     * @return those that a payment or a lease has taken first
     */
    CompletionStage<Set<OutPoint>> keepForFees(List<FeeInput> utxos);
}
