package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.offered;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * bitcoind carries out a call that the hub has given up. lockunspent waits for its wallet to have read all blocks and
 * listlockunspent does not: so the locks may have been compared before.
 */
@Tag("ci")
class BitcoindLateLockTest extends RealBitcoindFixture {
    @Test
    void theCoinPaysForAClaimAfterTheNextBlock() throws Exception {
        deposit(500_000);
        OutPoint coin = get(wallet.utxos()).getFirst().output().outPoint();
        try (BitcoindWalletRpc own = new BitcoindWalletRpc(bitcoind.config(), WALLET_NAME)) {
            own.lock(List.of(coin));
        }
        mine(1, TestMoney.ADDRESS);
        balance(500_000, 0, 0);
        assertThat(offered(fees())).containsExactly(500_000L);
    }
}
