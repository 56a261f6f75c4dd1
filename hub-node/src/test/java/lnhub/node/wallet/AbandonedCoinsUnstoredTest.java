package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * While the database is away no channel asks for its coins, so that the wallet takes them back; and that cannot be
 * stored either. They must not stay locked in bitcoind.
 */
@Tag("proof")
class AbandonedCoinsUnstoredTest extends RealBitcoindFixture {
    private static final long COIN_SAT = 500_000;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theClaimGetsItsCoinAgain(boolean writeFails) throws Exception {
        deposit(COIN_SAT);
        FeeInput coin = get(wallet.reserveForFees(PURPOSE, 50_000, 253)).getFirst();

        kept.loseAnswers(written -> writeFails);
        for (int blocks = 0; kept.text().contains(PURPOSE.toHex()); blocks++) {
            assertThat(blocks).as("blocks until the coin is taken back").isLessThan(3 * ReservedCoins.ABANDONED);
            mine(1, TestMoney.ADDRESS);
            get(wallet.leases());
        }
        get(wallet.leases());
        kept.loseAnswers(written -> false);
        mine(1, TestMoney.ADDRESS);

        assertThat(get(wallet.reserveForFees(PURPOSE, 50_000, 253))).containsExactly(coin);
    }
}
