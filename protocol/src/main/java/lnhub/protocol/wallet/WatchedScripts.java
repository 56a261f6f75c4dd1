package lnhub.protocol.wallet;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.signer.WalletRequest.KeyPath;
import lnhub.protocol.units.Bytes;

/**
 * The scripts by which outputs are known to be the wallet's. They reach some way beyond the highest used index, so that
 * a rescan without the wallet's store finds all. Each index of an address has a P2WPKH and a taproot script. Only one
 * of the two is handed out, so one count and one window serve both. For one thread at a time.
 */
public class WatchedScripts {
    /** How many unused addresses in a row a rescan looks past, unless it is told more: as many as lnd. */
    public static final int RECOVERY_WINDOW = 2_500;
    /** How many unused keys for change in a row a rescan looks past. The wallet never leaves more. */
    public static final int GAP = 1_000;
    /** All that channels are ever closed to. Who has more channels uses some twice, which links them on chain. */
    public static final int CLOSING_KEYS = 1_000;
    /** Of addresses, in forty megabytes at most. */
    private static final int MOST_FURTHER = 100_000;

    private final WalletAccounts accounts;
    private final int[] next = new int[Branch.values().length];
    private final int[] derived = new int[next.length];
    private final Map<Bytes, KeyPath> byScript = new HashMap<>();
    /** The same as {@link #GAP} for addresses, of which clients may leave any number unused. */
    private int window = RECOVERY_WINDOW;
    private int further;

    public WatchedScripts(WalletAccounts accounts) {
        this.accounts = accounts;
        for (Branch branch : Branch.values()) {
            derive(branch);
        }
    }

    public final WalletAccounts accounts() {
        return accounts;
    }

    /** Empty for a script that is not the wallet's, or beyond its branch's window. */
    public final Optional<KeyPath> path(Bytes script) {
        return Optional.ofNullable(byScript.get(script));
    }

    /** The index after the highest that was used. */
    public final int next(Branch branch) {
        return next[branch.ordinal()];
    }

    /** All indexes below this one count as used, and the window moves with them. @return whether that is news */
    public final boolean advance(Branch branch, int atLeastNext) {
        if (atLeastNext <= next(branch)) {
            return false;
        }
        next[branch.ordinal()] = atLeastNext;
        derive(branch);
        return true;
    }

    public final void widenWindow(int addresses) {
        window = Math.max(window, addresses);
        derive(Branch.EXTERNAL);
    }

    /**
     * So many addresses beyond the window. A shop asks for one for each invoice, and most are never paid: the longer a
     * node has lived, the more of them may lie between two UTXOs.
     *
     * @return how many it is now
     */
    public final int lookFurther(int addresses) {
        further = Math.clamp(addresses, further, MOST_FURTHER);
        derive(Branch.EXTERNAL);
        return further;
    }

    private void derive(Branch branch) {
        int of = branch.ordinal();
        int end = switch (branch) {
            case EXTERNAL -> next[of] + window + further;
            case INTERNAL -> next[of] + GAP;
            case CLOSING -> CLOSING_KEYS;
        };
        for (; derived[of] < end; derived[of]++) {
            watch(branch.path(derived[of]));
            if (branch == Branch.EXTERNAL) {
                watch(new KeyPath(of, derived[of], true));
            }
        }
    }

    private void watch(KeyPath path) {
        byScript.put(accounts.script(path), path);
    }
}
