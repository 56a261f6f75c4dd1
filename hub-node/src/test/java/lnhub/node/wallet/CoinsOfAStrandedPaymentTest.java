package lnhub.node.wallet;

import static lnhub.node.wallet.ManualSweeper.keepOnly;
import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A payment leaves the fee reserve as its change. One of its coins has a single confirmation, and the block that takes
 * the place of that one has a rival. No block can have the payment, and its other coin is all that the wallet has.
 */
@Tag("proof")
class CoinsOfAStrandedPaymentTest extends RealBitcoindFixture {
    /** The default {@code cltv-expiry-delta}: a forward that was under way has expired upstream by then. */
    private static final int BLOCKS = 80;
    private static final long RESERVE_SAT = 300_000;
    private static final long HTLC_SAT = 500_000;

    /** @return the deposit of the coin with a single confirmation */
    private Bytes strand(boolean undone) throws Exception {
        deposit(1_000_000);
        Transaction reward = TestMoney.of(
                get(chain.block(get(chain.tip()).height() - 100)).orElseThrow().transactions().getFirst());
        deposit(900_000);
        Bytes last = get(chain.block(get(chain.tip()).height())).orElseThrow().transactions().getLast().raw();
        wallet.feeReserve(() -> RESERVE_SAT);
        get(wallet.send(Wallet.UNNAMED, FUNDING, 1_500_000, 253));
        if (undone) {
            rpc.call("invalidateblock", get(chain.tip()).hash().reversed().toHex());
            rpc.call("sendrawtransaction", TestMoney.raw(TestMoney.spend(reward,
                    TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 50_000))).toHex());
        }
        return last;
    }

    private void aClaimGetsCoins(boolean ofTheSeed, boolean undone) throws Exception {
        MemoryWalletStore store = new MemoryWalletStore();
        if (ofTheSeed) {
            wallet.close();
            wallet = ofTheSeed(store);
        }
        strand(undone);
        mine(BLOCKS, TestMoney.ELSEWHERE);
        wallet.close();
        wallet = ofTheSeed ? ofTheSeed(store) : open(chain, kept);

        List<FeeInput> coins = get(fees().feeUtxos());

        assertThat(coins).as("what a claim gets of %s", get(wallet.balance())).isNotEmpty();
    }

    private Wallet ofTheSeed(MemoryWalletStore store) {
        return ManualSweeper.seedWallet(chain, store.store());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whereTheBlockStaysItsChangePaysForAClaim(boolean ofTheSeed) throws Exception {
        aClaimGetsCoins(ofTheSeed, false);
    }

    @Test
    void whereItIsUndoneItsOtherCoinDoesInTheWalletOfBitcoind() throws Exception {
        aClaimGetsCoins(false, true);
    }

    @Test
    void andInThatOfTheSeed() throws Exception {
        aClaimGetsCoins(true, true);
    }

    /** It waits in the mempool, where it keeps the payment out. Without the coin it cannot be raised. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aClaimThatStillSpendsThatCoinGetsItAgain(boolean ofTheSeed, boolean otherIsBack) throws Exception {
        MemoryWalletStore store = new MemoryWalletStore();
        if (ofTheSeed) {
            wallet.close();
            wallet = ofTheSeed(store);
        }
        Transaction htlc = htlcInABlock();
        Bytes deposit = strand(true);
        rpc.call("generateblock", TestMoney.ELSEWHERE, List.of());
        rpc.call("generateblock", TestMoney.ELSEWHERE, List.of());
        wallet.close();
        wallet = ofTheSeed ? ofTheSeed(store) : open(chain, kept);
        FeeInput coin = askedForAWhile().getFirst();
        keepOnly(fees(), coin.amountSat());
        publishClaim(htlc, coin);
        if (otherIsBack) {
            rpc.call("generateblock", TestMoney.ELSEWHERE, List.of(deposit.toHex()));
            wallet.close();
            wallet = ofTheSeed ? ofTheSeed(store) : open(chain, kept);
        }

        assertThat(askedForAWhile()).contains(coin);
        assertThat(get(fees().keepForFees(List.of(coin)))).as("what the payment has").isEmpty();
    }

    private void publishClaim(Transaction htlc, FeeInput coin) throws Exception {
        Transaction claim = new Transaction(2, List.of(TestMoney.input(htlc), TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(HTLC_SAT + coin.amountSat() - 10_000, get(wallet.closingScript()))), 0)
                .updateWitness(0, new ScriptWitness(List.of(new ByteVector(new byte[] {0x51}))));
        assertThat(get(chain.publish(get(wallet.signFeeInputs(TestMoney.raw(claim), Optional.empty())))))
                .isInstanceOf(Published.Accepted.class);
    }

    /** As a channel does: the wallet hears of the mempool in its own time. */
    private List<FeeInput> askedForAWhile() throws Exception {
        List<FeeInput> coins = List.of();
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10); coins.isEmpty() && System.nanoTime() < end;) {
            coins = get(fees().feeUtxos());
        }
        return coins;
    }

    private Transaction htlcInABlock() throws Exception {
        Transaction reward = TestMoney.of(
                get(chain.block(get(chain.tip()).height() - 100)).orElseThrow().transactions().getFirst());
        Transaction htlc = TestMoney.spend(reward, TestMoney.pay(HTLC_SAT, FUNDING),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - HTLC_SAT - 5_000));
        assertThat(get(chain.publish(TestMoney.raw(htlc)))).isInstanceOf(Published.Accepted.class);
        mine(1, TestMoney.ADDRESS);
        return htlc;
    }
}
