package lnhub.node.sandbox.chain;

import static lnhub.node.sandbox.chain.RejectedTransaction.require;

import fr.acinq.bitcoin.Transaction;
import java.util.List;

/** The mempool's limits on version 3 transactions (TRUC, BIP 431), as in Bitcoin Core 29. */
final class TrucRules {
    static final int VERSION = 3;
    private static final int MAX_VIRTUAL_SIZE = 10_000;
    private static final int MAX_CHILD_VIRTUAL_SIZE = 1_000;

    private TrucRules() {
    }

    static boolean applyTo(Transaction tx) {
        return tx.version == VERSION;
    }

    /**
     * Rules 2 to 5, but for the limit of one child: see {@link #checkSiblings}.
     *
     * @param parents its unconfirmed parents
     * @param ancestors how many unconfirmed ancestors it has
     */
    static void check(Transaction tx, List<Transaction> parents, int ancestors) {
        if (!applyTo(tx)) {
            check(parents.stream().noneMatch(TrucRules::applyTo), "non-version=3 tx cannot spend from version=3 tx");
            return;
        }
        int size = StandardRules.virtualSize(tx);
        check(parents.stream().allMatch(TrucRules::applyTo), "version=3 tx cannot spend from non-version=3 tx");
        check(size <= MAX_VIRTUAL_SIZE, "version=3 tx is too big: " + size + " > " + MAX_VIRTUAL_SIZE);
        check(ancestors <= 1, "tx would have too many ancestors");
        check(parents.isEmpty() || size <= MAX_CHILD_VIRTUAL_SIZE,
                "version=3 child tx is too big: " + size + " > " + MAX_CHILD_VIRTUAL_SIZE);
    }

    /** One sibling can be evicted. A parent has more descendants only after a reorganisation. */
    static void checkSiblings(int descendantsOfParent) {
        check(descendantsOfParent <= 1, "tx would exceed descendant count limit");
    }

    private static void check(boolean holds, String detail) {
        require(holds, "TRUC-violation, " + detail);
    }
}
