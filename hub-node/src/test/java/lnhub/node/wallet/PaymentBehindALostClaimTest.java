package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import fr.acinq.bitcoin.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A payment spends what a claim has brought in a block that is undone, and the mempool loses both. bitcoind abandons
 * the payment with the claim. To keep its other coins for it would keep them from claims for a day.
 */
@Tag("proof")
class PaymentBehindALostClaimTest extends RealBitcoindFixture {
    private static final Bytes32 REQUEST = Bytes32.fromHex("b1".repeat(32));

    private void undoAndLose(Bytes32 block) throws Exception {
        rpc.call("invalidateblock", block.reversed().toHex());
        for (int i = 0; i < 2; i++) {
            rpc.call("generateblock", TestMoney.ELSEWHERE, JsonNodeFactory.instance.arrayNode());
        }
        rpc.call("setmocktime", Instant.now().plus(Duration.ofDays(15)).getEpochSecond());
        pay(TestMoney.SCRIPT, 5_000_000);
        rpc.call("setmocktime", 0);
        restart();
    }

    private record Lost(Bytes claim, FundedTransaction payment) {
    }

    private Lost loseBoth() throws Exception {
        deposit(500_000, 600_000);
        FeeInput coin = keepOnly(fees(), 600_000).getFirst();
        Bytes claim = get(wallet.signFeeInputs(TestMoney.raw(new Transaction(2,
                List.of(TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(coin.amountSat() - 500, get(wallet.closingScript()))), 0)), Optional.empty()));
        get(chain.publish(claim));
        Bytes32 undone = mine(1, TestMoney.ADDRESS);
        keepOnly(fees());
        balance(1_099_500, 0, 0);
        FundedTransaction first = get(wallet.send(REQUEST, FUNDING, 1_000_000, 253));
        undoAndLose(undone);
        // The claim is due again, and gets its coin back.
        assertThat(keepOnly(fees(), 600_000)).containsExactly(coin);
        return new Lost(claim, first);
    }

    @Test
    void theNextPaymentDoesNotTakeItsOtherCoin() throws Exception {
        Lost lost = loseBoth();
        FundedTransaction first = lost.payment();

        get(wallet.send(Wallet.UNNAMED, TestMoney.SCRIPT, 400_000, 2_500).exceptionally(refused -> first));
        get(chain.publish(lost.claim()));
        get(chain.publish(first.signedTx()));
        mine(1, TestMoney.ADDRESS);

        assertThat(get(wallet.sent(REQUEST, FUNDING))).map(FundedTransaction::txid).contains(first.txid());
        assertThat(get(chain.unspentOutput(new OutPoint(first.txid(), first.outputIndex()))))
                .as("what its request id finds").isPresent();
    }

    /** Also right after a payment for which it was locked. Then the request id says what has become of the first. */
    @Test
    void aClaimDoes() throws Exception {
        Lost lost = loseBoth();
        mine(1, TestMoney.ADDRESS);
        pay(get(wallet.closingScript()), 100_000);
        mine(1, TestMoney.ADDRESS);
        keepOnly(fees());
        List<OutPoint> spent = List.copyOf(inputs(lost.payment()));
        assertThat(get(wallet.lease(OTHER_PURPOSE, spent, Long.MAX_VALUE))).containsExactlyElementsOf(spent);
        assertThat(inputs(get(wallet.fund(FUNDING, 50_000, 253)))).doesNotContainAnyElementsOf(spent);

        wallet.feeReserve(() -> 5_000_000);
        FeeInput other = get(fees().feeUtxos()).stream()
                .filter(coin -> spent.contains(coin.outPoint())).findAny().orElseThrow();
        assertThat(get(fees().keepForFees(List.of(other)))).isEmpty();
        get(chain.publish(get(wallet.signFeeInputs(TestMoney.raw(new Transaction(2,
                List.of(TestMoney.input(other.outPoint())), List.of(TestMoney.pay(400_000)), 0)), Optional.empty()))));
        mine(ReservedCoins.BURIED, TestMoney.ADDRESS);
        restart();

        assertThatThrownBy(() -> get(wallet.sent(REQUEST, FUNDING))).hasMessageContaining("no block can have");
    }
}
