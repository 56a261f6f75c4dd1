package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.EmbeddedChainTest;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.protocol.transactions.OutPoint;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
        return SeedWallet.open(on, WalletKeysTest.account(1, 0), BitcoinNetwork.REGTEST, () -> 0, kept.store());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void spendsMoreCoinsWhereAChildIsToBeOutbidToo() throws Exception {
        Transaction joined = joinThirtyCoins();
        toItself(List.of(new OutPoint(TestMoney.txid(joined), 0)), 2_997_500 - 40_000);
        assertThat(costInAStorm(joined)).isLessThan(2 * 42_500);
    }
}
