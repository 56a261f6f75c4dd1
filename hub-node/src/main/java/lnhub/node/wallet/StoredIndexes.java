package lnhub.node.wallet;

import java.nio.file.Path;
import javax.sql.DataSource;
import lnhub.protocol.wallet.WalletAccounts;

/** How many keys of each branch the seed's wallet of a stopped node has handed out. */
public record StoredIndexes(int external, int change) {

    /** The name of its row, and of the file in which earlier versions kept it. */
    public static final String WALLET = "seed";
    public static final String FORMER_FILE = "wallet.dat";

    /** Takes the wallet over, as a start does. */
    public static StoredIndexes read(DataSource tables, Path dataFolder, WalletAccounts accounts) {
        WalletState.Own own = new WalletState(new DatabaseWalletStore(tables, WALLET, dataFolder.resolve(FORMER_FILE),
                () -> true, () -> { }), accounts.id()).take().own();
        return new StoredIndexes(own.nextExternal(), own.nextInternal());
    }
}
