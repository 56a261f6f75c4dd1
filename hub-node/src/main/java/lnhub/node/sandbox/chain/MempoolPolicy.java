package lnhub.node.sandbox.chain;

import static lnhub.node.sandbox.chain.RejectedTransaction.require;

import fr.acinq.bitcoin.TxId;
import java.util.HashSet;
import java.util.Set;

/** How bitcoind limits related transactions of its mempool, which decides how a peer can pin a commitment. */
public enum MempoolPolicy {
    /**
     * Up to Bitcoin Core 30: limits on the number of ancestors and descendants, and room for one more child beyond
     * them. The limits on their size are left out.
     */
    CARVE_OUT {
        @Override
        void checkRelatives(Mempool mempool, Mempool.Entry added, Set<TxId> replaced, boolean inPackage) {
            Set<TxId> ancestors = mempool.ancestors(added.tx());
            require(ancestors.size() < MAX_RELATIVES, "too-long-mempool-chain, too many unconfirmed ancestors");
            boolean carveOut = !inPackage && ancestors.size() == 1 && added.virtualSize() <= CARVE_OUT_VIRTUAL_SIZE;
            for (TxId ancestor : ancestors) {
                Set<TxId> family = mempool.withDescendants(ancestor);
                family.removeAll(replaced);
                require(family.size() < MAX_RELATIVES + (carveOut ? 1 : 0),
                        "too-long-mempool-chain, too many descendants");
            }
        }

        @Override
        void checkReplacedByPackage(Mempool mempool, TxId conflict) {
            require(mempool.withDescendants(conflict).size() <= 2,
                    "package RBF failed: has descendants, max 1 allowed");
        }
    },
    /** From Bitcoin Core 31 on: one limit on all connected transactions, and no carve-out. */
    CLUSTER {
        @Override
        void checkRelatives(Mempool mempool, Mempool.Entry added, Set<TxId> replaced, boolean inPackage) {
            Set<TxId> cluster = mempool.ancestors(added.tx());
            for (int known = 0; known < cluster.size();) {
                known = cluster.size();
                for (TxId member : new HashSet<>(cluster)) {
                    cluster.addAll(mempool.withDescendants(member));
                    cluster.addAll(mempool.ancestors(mempool.entry(member).orElseThrow().tx()));
                }
                cluster.removeAll(replaced);
            }
            long size = added.virtualSize()
                    + cluster.stream().mapToLong(txid -> mempool.entry(txid).orElseThrow().virtualSize()).sum();
            require(cluster.size() < MAX_CLUSTER && size <= MAX_CLUSTER_VIRTUAL_SIZE, "too-large-cluster");
        }

        @Override
        void checkReplacedByPackage(Mempool mempool, TxId conflict) {
            // Any shape may be replaced.
        }
    };

    private static final int MAX_RELATIVES = 25;
    private static final int MAX_CLUSTER = 64;
    private static final int MAX_CLUSTER_VIRTUAL_SIZE = 101_000;
    private static final int CARVE_OUT_VIRTUAL_SIZE = 10_000;

    /**
     * @param replaced what leaves the mempool for it
     * @throws RejectedTransaction when it would have too many relatives, or too large ones
     */
    abstract void checkRelatives(Mempool mempool, Mempool.Entry added, Set<TxId> replaced, boolean inPackage);

    /** @throws RejectedTransaction when no package may replace this transaction, whatever it pays */
    abstract void checkReplacedByPackage(Mempool mempool, TxId conflict);
}
