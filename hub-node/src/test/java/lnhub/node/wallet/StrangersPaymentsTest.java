package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static lnhub.node.wallet.ManualSweeper.offered;
import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxOut;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.Published;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whoever begins to open a channel learns an address of the wallet. bitcoind lists all that he has ever offered to
 * that, also what no block will have: he chooses how long its answers are.
 */
@Tag("proof")
class StrangersPaymentsTest extends RealBitcoindFixture {
    private static final long COIN_SAT = 500_000;
    private static final long DUST_SAT = 294;

    private Bytes address;

    @BeforeEach
    void fill() throws Exception {
        mine(20, TestMoney.ADDRESS);
        deposit(COIN_SAT);
        address = get(wallet.closingScript());
    }

    private Transaction reward(int height) throws Exception {
        return TestMoney.of(get(chain.block(height)).orElseThrow().transactions().getFirst());
    }

    private Transaction offer(Transaction from, int crumbs, long feeSat) throws Exception {
        List<TxOut> outputs = new ArrayList<>(Collections.nCopies(crumbs, TestMoney.pay(DUST_SAT, address)));
        outputs.addFirst(TestMoney.pay(from.txOut.getFirst().amount.toLong() - crumbs * DUST_SAT - feeSat));
        Transaction offered = TestMoney.spend(from, outputs.toArray(TxOut[]::new));
        assertThat(get(chain.publish(TestMoney.raw(offered)))).isInstanceOf(Published.Accepted.class);
        return offered;
    }

    /** Each is listed with all its rivals. With their parent they are gone, and the wallet never hears of that. */
    private void offerAndTakeBack() throws Exception {
        Transaction parent = offer(reward(1), 0, 200);
        for (int version = 1; version <= 120; version++) {
            offer(parent, 20, version * 740L);
        }
        offer(reward(1), 0, 90_000);
        mine(1, TestMoney.ADDRESS);
    }

    @Test
    void whatWasOfferedAndTakenBackDoesNotKeepTheWalletFromOpening() throws Exception {
        offerAndTakeBack();
        restart();
        assertThat(offered(fees())).filteredOn(sat -> sat > DUST_SAT).containsExactly(COIN_SAT);
    }

    @Test
    void norAClaimFromGettingTheCoinOfOneThatWasLost() throws Exception {
        FeeInput coin = keepOnly(fees(), COIN_SAT).getFirst();
        Transaction own = reward(2);
        long ownSat = own.txOut.getFirst().amount.toLong();
        Transaction claim = TestMoney.sign(new Transaction(2, List.of(TestMoney.input(coin.outPoint()),
                TestMoney.input(own)), List.of(TestMoney.pay(ownSat + COIN_SAT - 1_000)), 0), 1, own);
        assertThat(get(chain.publish(get(wallet.signFeeInputs(TestMoney.raw(claim), Optional.empty())))))
                .isInstanceOf(Published.Accepted.class);
        // Its rival spends nothing of the wallet's, which does not hear of it.
        offer(own, 0, 50_000);
        offerAndTakeBack();
        restart();
        keepOnly(fees());
        assertThat(offered(fees())).filteredOn(sat -> sat > DUST_SAT).containsExactly(COIN_SAT);
    }
}
