package lnhub.node.signer.chain;

import lnhub.protocol.claims.ChainBlock;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wallet.Branch;
import lnhub.protocol.wallet.WalletAccounts;
import lnhub.protocol.wallet.WatchedScripts;

/**
 * The scripts that count as the wallet's. Only a buried payment moves their windows, never the hub's word: it could
 * else have funds sent to an index that no rescan reaches.
 */
public final class WalletWindows {

    private final WatchedScripts scripts;

    /** Derives thousands of keys, so a standby does it before it takes over. */
    public WalletWindows(WalletAccounts accounts) {
        this.scripts = new WatchedScripts(accounts);
    }

    synchronized boolean contains(Bytes script) {
        return scripts.path(script).isPresent();
    }

    synchronized void restore(Row.WalletIndexes stored) {
        scripts.advance(Branch.EXTERNAL, stored.external());
        scripts.advance(Branch.INTERNAL, stored.change());
    }

    /** @return the indexes after this block */
    synchronized Row.WalletIndexes connect(ChainBlock block) {
        block.transactions().stream().flatMap(transaction -> transaction.outputs().stream())
                .forEach(output -> scripts.path(output.scriptPubkey())
                        .ifPresent(path -> scripts.advance(Branch.of(path), path.index() + 1)));
        return new Row.WalletIndexes(scripts.next(Branch.EXTERNAL), scripts.next(Branch.INTERNAL));
    }

    /** One that the wallet always watches. */
    Bytes penaltyScript() {
        return scripts.accounts().closingScript(0);
    }
}
