package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The reserve is in a hundred coins, beside one that pays for the channel alone. Left to itself bitcoind draws
 * coins at random, the more the lower the fee rate is.
 */
@Tag("proof")
class BitcoindReserveCoinsTest extends RealBitcoindFixture {
    private static final long RESERVE_SAT = 6_000_000;
    private static final long LARGE_SAT = 10_000_000;

    private record Cost(int inputs, long feeSat, long leftSat) {
    }

    /** Of several fundings, each given up before the next. */
    private List<Cost> costs(int feeratePerKw) throws Exception {
        deposit(7_000_000);
        wallet.feeReserve(() -> RESERVE_SAT);
        get(wallet.send(Wallet.UNNAMED, FUNDING, 900_000, 253));
        pay(get(wallet.closingScript()), LARGE_SAT);
        mine(1, TestMoney.ADDRESS);
        assertThat(get(wallet.utxos())).hasSize(101);
        List<Cost> costs = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            FundedTransaction funded = get(wallet.fund(FUNDING, 9_900_000, feeratePerKw));
            costs.add(new Cost(inputs(funded).size(), funded.feeSat(), get(wallet.balance()).confirmedSat()));
            get(wallet.release(funded.txid()));
        }
        return costs;
    }

    @Test
    void theyStayInTheirBlocksOnACheapDay() throws Exception {
        assertThat(costs(2_000)).allMatch(cost -> cost.leftSat() >= RESERVE_SAT && cost.feeSat() < 2_000);
    }

    @Test
    void andOnADearOne() throws Exception {
        assertThat(costs(5_000)).allMatch(cost -> cost.leftSat() >= RESERVE_SAT && cost.feeSat() < 5_000);
    }
}
