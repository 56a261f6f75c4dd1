package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.RealBitcoind;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** bitcoind's wallet publishes by itself what its mempool has dropped: whenever it is loaded, and once a day or so. */
class DroppedFundingTest extends WalletFixture {
    private static final String NAME = "hub";

    private RealBitcoind bitcoind;

    @Override
    BitcoindConfig node() throws IOException {
        if (bitcoind == null) {
            bitcoind = RealBitcoind.start();
        }
        return bitcoind.config();
    }

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) throws Exception {
        return BitcoindWallet.open(on, bitcoind.config(), NAME, kept.store());
    }

    @AfterEach
    void stop() throws IOException {
        if (bitcoind != null) {
            bitcoind.close();
        }
    }

    /** Its channel has lost its data, and the peer was told to end it: nobody could take back what it pays. */
    @Test
    void oneThatIsReleasedIsNotPublishedAgain() throws Exception {
        deposit(500_000);
        FundedTransaction funding = get(wallet.fund(FUNDING, 400_000, 253));
        check(funding, 400_000, 253);
        balance(0, 100_000 - funding.feeSat(), 0);
        rpc.call("setmocktime", Instant.now().plus(Duration.ofDays(15)).getEpochSecond());
        pay(TestMoney.SCRIPT, 5_000_000);
        rpc.call("setmocktime", 0);
        assertThat(get(chain.unmined(funding.txid()))).isEmpty();
        balance(0, 0, 0);

        get(wallet.release(funding.txid()));
        wallet.close();
        rpc.call("unloadwallet", NAME);
        wallet = open(chain, kept);
        mine(1, TestMoney.ADDRESS);

        assertThat(get(chain.unspentOutput(new OutPoint(funding.txid(), funding.outputIndex())))).isEmpty();
        balance(500_000, 0, 0);
    }
}
