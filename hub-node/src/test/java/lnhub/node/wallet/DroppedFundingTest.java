package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** bitcoind's wallet publishes by itself what its mempool has dropped: whenever it is loaded, and once a day or so. */
@Tag("ci")
class DroppedFundingTest extends RealBitcoindFixture {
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
        rpc.call("unloadwallet", WALLET_NAME);
        wallet = open(chain, kept);
        mine(1, TestMoney.ADDRESS);

        assertThat(get(chain.unspentOutput(new OutPoint(funding.txid(), funding.outputIndex())))).isEmpty();
        balance(500_000, 0, 0);
    }
}
