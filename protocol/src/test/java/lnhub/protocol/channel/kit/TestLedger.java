package lnhub.protocol.channel.kit;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.sweep.MempoolTx;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The chain that channels under test end on: simulated, embedded or a real bitcoind's. Blocks come when told. */
public interface TestLedger {
    int height();

    /** In internal byte order. */
    Bytes32 hash(int height);

    /** Outputs that each pay this script, confirmed; it may take a block. */
    List<OutPoint> pay(Bytes scriptPubkey, long amountSat, int count);

    /** @param transactions one, or a parent and its child @return why the last one is not in the mempool */
    Optional<String> publish(List<Bytes> transactions);

    /** Whether neither a block nor the mempool spends this coin. */
    boolean isUnspent(OutPoint output);

    /** What the mempool has that spends any of these. */
    List<ChainTransaction> waitingSpends(List<OutPoint> outputs);

    /** The same, with what each weighs and pays. */
    List<MempoolTx> mempool(Set<OutPoint> outputs);

    /** A commitment of the mempool, as the planner is told of it. */
    Optional<MempoolTx> commitment(Bytes32 txid);

    /** Mines a block with what is in the mempool. @return its transactions without the coinbase, in order */
    List<Bytes> mine();

    /** The last blocks are not in the chain any more; what was in them is in the mempool again. */
    void undo(int blocks);

    /** Forgets a transaction of the mempool, and what spends it. */
    void forget(Bytes32 txid);

    /** The node dies at once, and is there again with an empty mempool that takes whatever is relayed. */
    void crash();

    /** The mempool is full: until the next crash it takes only what pays so much, in satoshi per 1,000 weight units. */
    void spike(int feeratePerKw);
}
