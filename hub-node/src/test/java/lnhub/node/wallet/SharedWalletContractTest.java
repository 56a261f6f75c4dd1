package lnhub.node.wallet;

import java.io.IOException;
import java.time.InstantSource;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Wallet;
import lnhub.actors.wallet.FeeUtxos;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.EmbeddedChainTest;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The wallet of our own seed, asked through its owner in a cluster of one process. */
@Tag("proof")
class SharedWalletContractTest extends WalletLeasesContract {
    private static WalletProcess process;
    private static int opened;

    private RegtestServer server;
    private volatile SeedWallet own;

    @BeforeAll
    static void startCluster() throws Exception {
        process = new WalletProcess();
        process.join(process);
    }

    @AfterAll
    static void stopCluster() throws Exception {
        process.close();
    }

    @Override
    BitcoindConfig node() throws IOException {
        if (server == null) {
            server = RegtestServer.start(RegtestChain.inMemory(InstantSource.system()), 0, "user", "secret");
        }
        return EmbeddedChainTest.config(server, BitcoindConfig.Credentials.of("user", "secret"));
    }

    /** Each time another singleton, since an owner has the wallet open until its process ends. */
    @Override
    Wallet open(Chain on, MemoryWalletStore kept) {
        closeOwn();
        return process.wallet("wallet-" + ++opened, takenOver -> {
            own = ManualSweeper.seedWallet(on, kept.store(takenOver));
            return own;
        }, failure -> { });
    }

    @Override
    Class<? extends Exception> notKept() {
        return ChainException.class;
    }

    /** The sweeper runs at the owner, which has the wallet open once it answers. */
    @Override
    FeeUtxos fees() throws Exception {
        get(wallet.leases());
        return own;
    }

    private void closeOwn() {
        if (own != null) {
            own.close();
        }
    }

    @AfterEach
    void stop() {
        closeOwn();
        server.close();
    }
}
