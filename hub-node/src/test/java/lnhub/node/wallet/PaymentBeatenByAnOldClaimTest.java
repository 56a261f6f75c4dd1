package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.Transaction;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** A claim that no mempool has gives its coin back, and a payment takes that. Whoever has the claim can publish it. */
class PaymentBeatenByAnOldClaimTest extends SeedWalletFixture {
    private static final Bytes32 REQUEST = Bytes32.fromHex("b1".repeat(32));

    @Test
    void itIsNotCalledPaidOnceNoBlockCanHaveIt() throws Exception {
        deposit(500_000, 600_000);
        FeeInput coin = keepOnly(wallet, 600_000).getFirst();
        Bytes claim = get(wallet.signFeeInputs(TestMoney.raw(new Transaction(2,
                List.of(TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(coin.amountSat() - 5_000, get(wallet.closingScript()))), 0)), Optional.empty()));
        keepOnly(wallet);
        FundedTransaction first = get(wallet.send(REQUEST, FUNDING, 1_000_000, 253));
        assertThat(inputs(first)).contains(coin.outPoint());

        regtest.submit(claim);
        regtest.generate(2 * ReservedCoins.BURIED, TestMoney.SCRIPT);
        balance(1_095_000, 0, 0);
        Optional<FundedTransaction> again = get(wallet.send(REQUEST, FUNDING, 1_000_000, 253)
                .handle((paid, refused) -> Optional.ofNullable(paid)));
        regtest.generate(1, TestMoney.SCRIPT);

        if (again.isPresent()) {
            assertThat(get(chain.unspentOutput(new OutPoint(again.get().txid(), again.get().outputIndex()))))
                    .as("what its request id finds").isPresent();
        }
        regtest.generate(150, TestMoney.SCRIPT);
        restart();
        assertThatThrownBy(() -> get(wallet.sent(REQUEST, FUNDING))).hasMessageContaining("no block can have");
    }
}
