package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import lnhub.node.Await;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A claim has given its coin back, and gets it again from the next keeper of the wallet. The keeper before does not
 * know that it was replaced, and the channels of its process go on asking it. None of that needs a write.
 */
@Tag("proof")
class ClaimBesideAReplacedKeeperTest extends SeedWalletFixture {
    private static final long HTLC_SAT = 73_000;
    private static final long FEE_SAT = 400;

    private Bytes32 purpose;
    private FeeInput coin;
    private Transaction claim;

    @BeforeEach
    void aClaimWaitsWithACoinThatItHasGivenBack() throws Exception {
        deposit(100_000);
        Transaction reward = regtest.nodeAt(regtest.tip().height() - 100).orElseThrow().block().tx.getFirst();
        Transaction commitment = TestMoney.spend(reward, TestMoney.pay(HTLC_SAT, FUNDING),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - HTLC_SAT - 5_000));
        regtest.submit(commitment);
        regtest.generate(1, TestMoney.SCRIPT);
        purpose = StuckCoinsContract.purpose(commitment);
        coin = get(wallet.reserveForFees(purpose, FEE_SAT, 253)).getFirst();
        claim = new Transaction(2, List.of(TestMoney.input(commitment), TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(HTLC_SAT, FUNDING),
                        TestMoney.pay(coin.amountSat() - FEE_SAT, get(wallet.closingScript()))), 0)
                .updateWitness(0, new ScriptWitness(List.of(new ByteVector(new byte[] {0x51}))));
        regtest.submit(get(wallet.signFeeInputs(TestMoney.raw(claim), Optional.empty())));
        balance(0, 100_000 - FEE_SAT, 0);
        get(wallet.releaseFees(purpose));
    }

    @Test
    void thatOneDoesNotTakeItOutOfTheMempool() throws Exception {
        SeedWallet replaced = wallet;
        wallet = open();
        try {
            assertThat(get(wallet.reserveForFees(purpose, FEE_SAT, 253))).containsExactly(coin);

            boolean gone = Await.holds("the claim to be replaced", Duration.ofSeconds(5), () -> {
                Await.get(replaced.releaseFees(purpose).exceptionally(refused -> null));
                Await.get(replaced.reserveForFees(WalletFixture.OTHER_PURPOSE, 20_000, 253)
                        .exceptionally(none -> List.of()));
                return Await.get(chain.unmined(TestMoney.txid(claim))).isEmpty();
            });

            assertThat(gone).as("whether the replaced keeper has spent the coin of its successor's claim").isFalse();
        } finally {
            replaced.close();
        }
    }
}
