package lnhub.node.wallet;

import java.io.IOException;
import java.time.InstantSource;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.EmbeddedChainTest;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The wallet of our own seed on the embedded chain. */
@Tag("proof")
class SeedWalletContractTest extends WalletLeasesContract {
    private RegtestServer server;

    @Override
    BitcoindConfig node() throws IOException {
        if (server == null) {
            server = RegtestServer.start(RegtestChain.inMemory(InstantSource.system()), 0, "user", "secret");
        }
        return EmbeddedChainTest.config(server, BitcoindConfig.Credentials.of("user", "secret"));
    }

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) {
        return ManualSweeper.seedWallet(on, kept.store());
    }

    @AfterEach
    void stop() {
        server.close();
    }
}
