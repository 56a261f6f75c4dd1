package lnhub.actors.api;

import java.util.Optional;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * For programs that wait for transactions. Each stream tells where the transaction is, nothing when its block is not in
 * the chain any more, and then its next place. It ends {@link #FINAL_DEPTH} blocks deep.
 */
public interface ChainEventApi {
    /** No reorganisation has ever gone so deep. */
    int FINAL_DEPTH = 144;

    /**
     * A transaction that is in the chain.
     *
     * @param txid          empty: the first that pays to {@code script}
     * @param script        empty: any
     * @param confirmations which it must have, 1 to {@link #FINAL_DEPTH}
     * @param from          height of the first block that may have it
     */
    Subscription confirmed(Optional<Bytes32> txid, Bytes script, int confirmations, int from,
            Updates<Optional<Place>> updates);

    /**
     * A transaction in the chain that spends an output.
     *
     * @param outPoint empty: the first that pays to {@code script}, which must be P2WPKH or P2WSH then
     * @param from     height of the first block that may have it
     */
    Subscription spent(Optional<OutPoint> outPoint, Bytes script, int from, Updates<Optional<Place>> updates);

    /**
     * @param input  that spends the output; 0 when no output was asked for
     * @param height of its block
     * @param index  within that
     */
    record Place(ChainTransaction transaction, int input, int height, Bytes32 blockHash, int index) {
    }
}
