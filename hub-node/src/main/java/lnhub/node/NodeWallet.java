package lnhub.node;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.wallet.SharedWallet;
import lnhub.actors.wallet.WalletTimes;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig;
import lnhub.node.wallet.Addresses;
import lnhub.node.wallet.BirthHeight;
import lnhub.node.wallet.BitcoindWallet;
import lnhub.node.wallet.DatabaseWalletStore;
import lnhub.node.wallet.SeedWallet;
import lnhub.node.wallet.StoredIndexes;
import lnhub.node.wallet.TransactionLog;
import lnhub.node.wallet.WalletSigner;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.channel.limits.ClaimWeight;
import lnhub.protocol.units.Bytes32;

/** How a process opens the node's wallet when it becomes the wallet's owner. */
final class NodeWallet {
    private final NodeConfig config;
    private final Networks network;
    private final DataFolder folder;
    private final WalletSigner signer;
    /** Read at the start: the folder's disk may have failed when the wallet comes here. */
    private final Optional<Instant> seedMade;
    private final Chain chain;
    private final DataSource tables;
    private final DatabaseWalletStore.Place place;
    private final Consumer<Bytes32> changed;

    /**
     * @param folder  where a wallet's file of an earlier version may be
     * @param changed told which transactions were written down anew
     */
    NodeWallet(NodeConfig config, DataFolder folder, WalletSigner signer, Optional<Instant> seedMade, Chain chain,
            DataSource tables, DatabaseWalletStore.Place place, Consumer<Bytes32> changed) {
        this.config = config;
        this.network = Networks.of(config.network());
        this.folder = folder;
        this.signer = signer;
        this.seedMade = seedMade;
        this.chain = chain;
        this.tables = tables;
        this.place = place;
        this.changed = changed;
    }

    /** @param takenOver see there */
    SharedWallet.Setup setup(Consumer<Throwable> takenOver) {
        return new SharedWallet.Setup("wallet", this::open, new Addresses(network.bitcoin())::script, takenOver,
                WalletTimes.STANDARD, signer.validates());
    }

    /** What channels were promised for the HTLCs that they have taken is not spent meanwhile, see WalletShare. */
    static long reserveSat(NodeChannels channels, int more, NodeConfig.Chain config, boolean mainnet, int feeratePerKw,
            int slots) {
        long weight = mainnet && config.feeReserve().perChannelSat() > 0 ? channels.promisedWeight() : 0;
        int mostSlots = Math.max(slots, channels.mostSlots());
        return Math.max(config.feeReserve().sat(channels.withAnchors() + more, mostSlots),
                weight == 0 ? 0 : (weight + ClaimWeight.ofSlots(mostSlots)) * feeratePerKw / 1000);
    }

    private Wallet open(Runnable takenOver) throws Exception {
        return switch (config.chain().wallet()) {
            case SEED -> SeedWallet.open(chain, signer, network.bitcoin(),
                    () -> seedMade.map(day -> BirthHeight.of(chain, day)).orElse(0),
                    store(StoredIndexes.WALLET, StoredIndexes.FORMER_FILE, takenOver),
                    TransactionLog.open(new WalletTransactions(tables), InstantSource.system(), changed),
                    config.recoveryWindow());
            case BITCOIND -> {
                // Who looked for a payment in the list of the seed's wallet would not find it, and pay again.
                new WalletTransactions(tables).end();
                yield BitcoindWallet.open(chain, network.chainConfig(config.chain()),
                        config.chain().walletName(), store("bitcoind", "bitcoind-wallet.dat", takenOver));
            }
        };
    }

    private DatabaseWalletStore store(String name, String formerFile, Runnable takenOver) {
        return new DatabaseWalletStore(tables, name, folder.path().resolve(formerFile), place, takenOver);
    }
}
