package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.Transaction;
import java.io.IOException;
import java.util.List;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.RealBitcoind;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.FeeInput;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A payment leaves the fee reserve as its change. One of its coins has a single confirmation, and the block that takes
 * the place of that one has a rival. No block can have the payment, and its other coin is all that the wallet has.
 */
class CoinsOfAStrandedPaymentTest extends WalletFixture {
    /** The default {@code cltv-expiry-delta}: a forward that was under way has expired upstream by then. */
    private static final int BLOCKS = 80;
    private static final long RESERVE_SAT = 300_000;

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
        return BitcoindWallet.open(on, bitcoind.config(), "hub", kept.store());
    }

    @AfterEach
    void stop() throws IOException {
        if (bitcoind != null) {
            bitcoind.close();
        }
    }

    private void strand(boolean undone) throws Exception {
        deposit(1_000_000);
        Transaction reward = TestMoney.of(
                get(chain.block(get(chain.tip()).height() - 100)).orElseThrow().transactions().getFirst());
        deposit(900_000);
        wallet.feeReserve(() -> RESERVE_SAT);
        get(wallet.send(Wallet.UNNAMED, FUNDING, 1_500_000, 253));
        if (undone) {
            rpc.call("invalidateblock", get(chain.tip()).hash().reversed().toHex());
            rpc.call("sendrawtransaction", TestMoney.raw(TestMoney.spend(reward,
                    TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 50_000))).toHex());
        }
        mine(BLOCKS, TestMoney.ELSEWHERE);
    }

    private void aClaimGetsCoins(boolean ofTheSeed, boolean undone) throws Exception {
        MemoryWalletStore store = new MemoryWalletStore();
        if (ofTheSeed) {
            wallet.close();
            wallet = ofTheSeed(store);
        }
        strand(undone);
        wallet.close();
        wallet = ofTheSeed ? ofTheSeed(store) : open(chain, kept);

        List<FeeInput> coins = get(wallet.reserveForFees(PURPOSE, 10_000, 2_500).exceptionally(none -> List.of()));

        assertThat(coins).as("what a claim gets of %s", get(wallet.balance())).isNotEmpty();
    }

    private Wallet ofTheSeed(MemoryWalletStore store) {
        return SeedWallet.open(chain, WalletKeysTest.account(1, 0), BitcoinNetwork.REGTEST, () -> 0, store.store());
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
}
