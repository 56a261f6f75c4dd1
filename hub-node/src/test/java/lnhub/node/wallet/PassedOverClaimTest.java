package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real bitcoind has a claim that pays more than enough, and no block takes it: the miners have a rival. */
@Tag("proof")
class PassedOverClaimTest extends RealBitcoindFixture {
    private static final long COIN_SAT = 140_000;
    private static final long HTLC_SAT = 150_000;
    private static final int LOOKS = 30;

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) {
        return SeedWallet.open(on, WalletKeysTest.account(1, 0), BitcoinNetwork.REGTEST, () -> 0, kept.store());
    }

    @ParameterizedTest
    @CsvSource({"true, 100000", "false, 100000"})
    void itsCoinComesBackWhenAnotherLacksIt(boolean seed, long feeSat) throws Exception {
        if (!seed) {
            wallet.close();
            wallet = super.open(chain, new MemoryWalletStore());
        }
        deposit(COIN_SAT);
        Transaction claim = claim(feeSat);
        Bytes32 purpose = FeeCoins.purpose(ChainTransaction.parse(TestMoney.raw(claim)).inputs().getFirst().outPoint());

        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        for (int look = 0; System.nanoTime() < end && get(chain.unmined(TestMoney.txid(claim))).isPresent(); look++) {
            get(wallet.releaseFees(purpose));
            get(wallet.reserveForFees(OTHER_PURPOSE, 3_000, 2_500).exceptionally(none -> List.of()));
            if (look % LOOKS == LOOKS - 1) {
                rpc.call("generateblock", TestMoney.ADDRESS, JsonNodeFactory.instance.arrayNode());
            }
        }

        assertThat(get(chain.unmined(TestMoney.txid(claim)))).as("the claim that holds the only coin").isEmpty();
    }

    /** In the mempool. As in an HTLC transaction the coin pays all of the fee. */
    private Transaction claim(long feeSat) throws Exception {
        Transaction reward = TestMoney.of(get(chain.block(get(chain.tip()).height() - 100)).orElseThrow()
                .transactions().getFirst());
        Transaction htlc = TestMoney.spend(reward, TestMoney.pay(HTLC_SAT, FUNDING),
                TestMoney.pay(reward.txOut.getFirst().amount.toLong() - HTLC_SAT - 5_000));
        assertThat(get(chain.publish(TestMoney.raw(htlc)))).isInstanceOf(Published.Accepted.class);
        mine(1, TestMoney.ADDRESS);
        FeeInput coin = get(wallet.reserveForFees(
                FeeCoins.purpose(ChainTransaction.parse(TestMoney.raw(htlc)).outPoint(0)), feeSat, 2_500)).getFirst();
        Transaction claim = new Transaction(2, List.of(TestMoney.input(htlc), TestMoney.input(coin.outPoint())),
                List.of(TestMoney.pay(HTLC_SAT, FUNDING), TestMoney.pay(COIN_SAT - feeSat,
                        get(wallet.closingScript()))), 0)
                .updateWitness(0, new ScriptWitness(List.of(new ByteVector(new byte[] {0x51}))));
        assertThat(get(chain.publish(get(wallet.signFeeInputs(TestMoney.raw(claim), Optional.empty())))))
                .isInstanceOf(Published.Accepted.class);
        balance(0, COIN_SAT - feeSat, 0);
        return claim;
    }
}
